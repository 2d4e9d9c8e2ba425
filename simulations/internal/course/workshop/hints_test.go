package workshop

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/testlevel"
)

// The edits in this file do what the sentences of the third hints say. They add no code of their own, except for imports.

// onStarter has the edits for each step of exercises 1 to 5.
var onStarter = map[int][][]edit{
	1: {{{"body acquire", "hint 0"}}},
	2: {{importing("crypto/rand", "errors"), addField("hint 0"), {"body acquire", "hint 1"}, {"body release", "hint 2"}}},
	3: {{{"new unlock.lua", "hint 0"}, {"import (\n", "import (\n_ \"embed\"\n"}, belowImports("hint 1"), {"body release", "hint 2"}}},
	4: {{{"func Lock", "hint 0"}}, {{"func Lock", "hint 2"}, publishes}},
	5: {
		{belowImports("hint 0"), {"func renew", "hint 1"}},
		{{"func stop", "hint 6"}},
		{{"func renew", ""}, {"func stop", "hint 8"}},
	},
}

// onCarriedFile returns the further edits of each step for a reader who continues with their own lock.
func onCarriedFile(exercise int, file []byte) [][]edit {
	switch exercise {
	case 3:
		if bytes.Count(file, []byte("errors.")) == 1 { // only release uses the package
			return [][]edit{{{"\t\"errors\"\n", ""}}}
		}
	case 4:
		return [][]edit{{{checksCtx, "hint 1"}}}
	case 5:
		steps := watchdogForOwnLock("taken, err := l.acquire(", "\t}\n\treturn taken, nil", "deleted, err := l.release(")
		if !bytes.Contains(file, []byte(`"errors"`)) {
			steps[2] = append(steps[2], importing("errors"))
		}
		return steps
	}
	return nil
}

// watchdogForOwnLock returns the further edits of exercise 5. The arguments are texts at the places that the hint names.
func watchdogForOwnLock(acquires, endOfIfTaken, releases string) [][]edit {
	return [][]edit{
		{importing("sync/atomic"), addField("hint 2"), {"end", "hint 3"}, {acquires, "hint 4" + acquires}, {endOfIfTaken, "hint 5" + endOfIfTaken}},
		{{releases, "hint 7" + releases}},
		{{"end", "hint 9"}, {"func (l *Lock) Unlock(ctx context.Context) error {\n", "hint 10"}, {"l.watch.Load().stop()\n", "hint 11"}},
	}
}

const checksCtx = "\tif err := checkContext(ctx); err != nil {\n\t\treturn err\n\t}\n"

var publishes = edit{"\treturn nil\n}\n", "hint 3}\n"}

func addField(code string) edit { return edit{"type Lock struct {\n", "type Lock struct {\n" + code} }

func belowImports(code string) edit { return edit{"/v9\"\n)\n", "/v9\"\n)\n\n" + code} }

// hintSteps returns the edits of an exercise's first steps, each followed by its further edits.
func hintSteps(exercise, steps int, further [][]edit) (edits []edit) {
	for step := range steps {
		edits = append(edits, onStarter[exercise][step]...)
		if step < len(further) {
			edits = append(edits, further[step]...)
		}
	}
	return edits
}

// followHints returns a reader's file after each step of each exercise from first to last. The reader begins with a starter,
// and carries their lock from there.
func followHints(t *testing.T, first, last int) (all []answer) {
	var carried findings.Files
	for n := first; n <= last; n++ {
		e, steps := Exercises()[n-1], len(onStarter[n])
		var further [][]edit
		if n > first {
			starter, err := e.Starter(root)
			require.NoError(t, err)
			carried, err = Exercises()[n-2].carried(root, all[len(all)-1].files(t), e, starter)
			require.NoError(t, err)
			further = onCarriedFile(n, carried["lock.go"])
		}
		for step := 1; step <= steps; step++ {
			a := answer{exercise: n, name: fmt.Sprintf("step %d, from starter %d", step, first), carried: carried, edits: hintSteps(n, step, further)}
			if step < steps {
				a.breaks = rulesOfStep(step + 1)
			}
			if n == 4 && step == 1 {
				a.advice = polls
			}
			all = append(all, a)
		}
	}
	return all
}

// The starters of exercises 1 and 2 have other fields and parameters than the later ones, so both kinds are carried to the end.
func TestThirdHintsWorkAsPrinted(t *testing.T) {
	testlevel.Long(t)
	checkAnswers(t, slices.Concat(
		followHints(t, 1, 5), followHints(t, 2, 2), followHints(t, 3, 5), followHints(t, 4, 5), followHints(t, 5, 5),
		[]answer{selfCompareHint(t), publishAfterOwnFirstStep}, paymentHints(),
	))
}

// A reader who solved step 1 without the hint may have removed the cancellation only for the release.
var publishAfterOwnFirstStep = answer{
	exercise: 4, name: "step 2, while Unlock's context can be cancelled",
	edits: append(hintSteps(4, 2, nil),
		edit{"ctx = context.WithoutCancel(ctx)", ""}, edit{"l.release(ctx,", "l.release(context.WithoutCancel(ctx),"}),
}

// selfCompareHint returns exercise 6's lock after the third hint, whose inline code consists of pairs of old and new text.
func selfCompareHint(t *testing.T) answer {
	hints, err := All()[5].Hints(root)
	require.NoError(t, err)
	find := func(pattern string) string { return string(regexp.MustCompile(pattern).Find(starter(t, 6))) }
	edits := []edit{{find(`(?s)err := l.client.Do.*?\n}`), "hint 0}"}, {find(`(?s)// TODO.*?\n}`), "hint 1}"}}
	inline := regexp.MustCompile("`(.+?)`").FindAllStringSubmatch(codeBlock.ReplaceAllString(hints[2], ""), -1)
	for pair := range slices.Chunk(inline, 2) {
		old := find(strings.ReplaceAll(regexp.QuoteMeta(pair[0][1]), " ", " +")) // gofmt aligns the fields
		edits = append(edits, edit{old, pair[1][1]})
	}
	return answer{exercise: 6, name: "the third hint", edits: edits}
}

// paymentHints returns exercise 15's handler before and after the reader has removed the lock.
func paymentHints() []answer {
	const transaction = `	return shop.Transact(ctx, wallet, func(tx shop.WalletTx) error {
		added, err := tx.AddOrder(ctx, payment.OrderID)
		if err != nil || !added {
			return err
		}
		if err := tx.Debit(ctx, payment.Amount); err != nil {
			return err
		}
		return provider.Pay(ctx, payment, rand.Text())
	})
`
	const lock = `	lock := renewal.New(client, "wallet")
	if err := lock.Lock(ctx, ttl); err != nil {
		return err
	}
	defer lock.Unlock(ctx)
`
	paysAfterwards := []edit{{transaction, "hint 0"}, {`"crypto/rand"`, ""}}
	withoutLock := []edit{{lock, ""}, {"const ttl = 10 * time.Second", ""}, {`"time"`, ""}, {`renewal "redislocklab/stage5_renewal"`, ""}}
	return []answer{
		{exercise: 15, name: "with the lock", edits: paysAfterwards},
		{exercise: 15, name: "without the lock", edits: slices.Concat(paysAfterwards, withoutLock)},
	}
}

var codeBlock = regexp.MustCompile("(?s)```\\w+\n(.*?)```")

// codeIn returns the code blocks of a text in Markdown.
func codeIn(text string) (blocks []string) {
	for _, match := range codeBlock.FindAllStringSubmatch(strings.ReplaceAll(text, "\r\n", "\n"), -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

func TestChineseHintsHaveTheSameCode(t *testing.T) {
	code := func(e Exercise, file string) []string {
		text, err := os.ReadFile(e.path(root, file))
		require.NoError(t, err)
		return codeIn(translatableComment.ReplaceAllString(string(text), ""))
	}
	for _, e := range All() {
		require.Equal(t, code(e, "hints.md"), code(e, "hints.zh-CN.md"), e.Folder)
	}
}

var translatableComment = regexp.MustCompile(`// .*`)

package workshop

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// edit replaces a text that occurs once in the exercise's file. In the new text, "hint 0" stands for the third hint's first
// code block, and so on. These values of old have a special meaning:
//
//   - "new NAME" creates that file.
//   - "func NAME" removes that method if there is one, and adds the text at the end of the file, like "end".
//   - "body NAME" replaces that method's body.
type edit struct{ old, new string }

// answer is a reader's possible answer. It passes the exercise unless one of the fields after edits is set.
type answer struct {
	exercise int
	name     string
	edits    []edit
	released bool // the edits apply to the starter in testdata/released_starters
	solved   bool // the edits apply to the exercise's answer
	own      bool // the edits apply to testdata/own_lock.go.txt, which solves exercise 3 with other names than the starters

	carried findings.Files // the edits apply to these files, unless it is nil

	breaks   string // the step at which it ends
	rule     string // part of the rule that it breaks there
	story    string // part of what is expected there, and what has happened
	crash    string // part of how it ends the process
	advice   string // where to look
	compiler string // part of the compiler's output
	printed  string // the beginning

	onlyPrinted  string // all that it prints
	transcript   string // part of the commands and replies
	crashPattern string // a regular expression for how it ends the process
}

func (a answer) isWrong() bool { return a.breaks != "" || a.crash != "" || a.compiler != "" }

func TestSolutions(t *testing.T) {
	testlevel.Long(t)
	var locks []userlock.Lock
	for _, e := range All() {
		files, err := e.Solution(root)
		require.NoError(t, err)
		locks = append(locks, e.Lock(Request{Files: files}))
	}
	together, err := userlock.BuildTogether(t.Context(), root, locks)
	require.NoError(t, err)
	t.Cleanup(together.Remove)
	for i, e := range All() {
		t.Run(fmt.Sprint("exercise ", e.Number), func(t *testing.T) {
			t.Parallel()
			judged, err := e.Run(t.Context(), root, Request{Files: locks[i].Files, Together: together})
			require.NoError(t, err)
			require.True(t, judged.Done(), "%s%s%+v", judged.Compiler, judged.Crash, judged.Last())
		})
	}
}

func TestAnswers(t *testing.T) {
	testlevel.Long(t)
	all := slices.Concat(answers, otherDesigns, crashes, beginners)
	for i := range all { // readers have saved such answers, whose results must not change with the starters
		all[i].released = all[i].exercise <= 3 || all[i].exercise == 5
	}
	checkAnswers(t, slices.Concat(all, stepByStep, lateMistakes, slowPolling, hangs, sharedMutex, waiters, lateReplies, ownErrors, renamed, mistimed, mistaken, nearMisses(), stillHeld(), omittedLosses, zeroRenewals, nilReplies, wakeUps, harmless))
}

// checkAnswers builds the answers together, and compares each one's result with what it expects.
func checkAnswers(t *testing.T, all []answer) {
	requests := make([]Request, len(all))
	var locks []userlock.Lock
	for i, a := range all {
		requests[i] = Request{Files: a.files(t), Patience: 3 * time.Second}
		locks = append(locks, All()[a.exercise-1].Lock(requests[i]))
	}
	together, err := userlock.BuildTogether(t.Context(), root, locks)
	require.NoError(t, err)
	t.Cleanup(together.Remove)
	for i, a := range all {
		t.Run(fmt.Sprintf("exercise %d/%s", a.exercise, a.name), func(t *testing.T) {
			t.Parallel()
			requests[i].Together = together
			judged, err := All()[a.exercise-1].Run(t.Context(), root, requests[i])
			require.NoError(t, err)

			require.Contains(t, judged.Compiler, a.compiler)
			require.Equal(t, a.compiler == "", judged.Compiler == "", judged.Compiler)
			require.Contains(t, judged.Crash, a.crash)
			require.Equal(t, a.crash == "", judged.Crash == "", judged.Crash)
			require.Regexp(t, a.crashPattern, judged.Crash)
			require.NotRegexp(t, `goroutine \d`, judged.Crash, "a stack trace")
			require.Contains(t, judged.Advice, a.advice)
			require.Equal(t, a.advice == "", judged.Advice == "", "%s\n%s", judged.Advice, judged.Last().Message)
			if printed := strings.TrimSpace(judged.Printed); a.printed == "" || !strings.HasPrefix(printed, a.printed) {
				require.Equal(t, a.printed+a.onlyPrinted, printed)
			}
			require.Contains(t, judged.Last().Transcript, a.transcript)
			steps := map[string]bool{}
			for _, f := range judged.Findings {
				require.False(t, steps[f.Step], "%s was judged twice", f.Step)
				steps[f.Step] = true
			}
			last := judged.Last()
			require.Contains(t, last.Rule, a.rule)
			require.Contains(t, strings.Join(strings.Fields(last.Story), " "), a.story)
			if last.Rule != "" && a.crash == "" {
				file, _, _ := strings.Cut(last.Asked, ":")
				require.Regexp(t, `/contract/\w+\.go:\d+$`, last.Asked)
				require.FileExists(t, filepath.Join(root, "simulations", file))
			}
			if !a.isWrong() {
				require.True(t, judged.Done(), "%+v", last)
				return
			}
			require.False(t, judged.Done())
			if a.breaks != "" {
				require.Equal(t, verdict.Broken, last.Verdict)
				require.Equal(t, a.breaks, last.Step, "%+v", last)
				require.NotEmpty(t, last.Story)
				require.NotContains(t, last.Story, "Error Trace")
			}
		})
	}
}

// files returns the starter of the exercise with the edits.
func (a answer) files(t *testing.T) findings.Files {
	e := All()[a.exercise-1]
	files, err := e.Starter(root)
	require.NoError(t, err)
	if a.solved {
		files, err = e.Solution(root)
		require.NoError(t, err)
	}
	if a.released {
		files["lock.go"], err = os.ReadFile(fmt.Sprintf("testdata/released_starters/exercise%d.go.txt", a.exercise))
		require.NoError(t, err)
	}
	if a.own {
		files["lock.go"], err = os.ReadFile("testdata/own_lock.go.txt")
		require.NoError(t, err)
	}
	if a.carried != nil {
		files = maps.Clone(a.carried)
	}
	hints, err := e.Hints(root)
	require.NoError(t, err)
	var pasted []string // the longer numbers come first, so that "hint 1" does not match "hint 10"
	for i, code := range slices.Backward(codeIn(hints[2])) {
		if a.own {
			code = ownNames.Replace(code)
		}
		pasted = append(pasted, fmt.Sprint("hint ", i), code)
	}
	for _, edit := range a.edits {
		edit.new = strings.NewReplacer(pasted...).Replace(edit.new)
		if name, isNew := strings.CutPrefix(edit.old, "new "); isNew {
			files[name] = []byte(edit.new)
			continue
		}
		files[e.File()] = []byte(edit.applyTo(t, string(files[e.File()])))
	}
	return files
}

var (
	ownNames   = strings.NewReplacer("l.client", "l.server", "l.name", "l.what", "l.token", "l.id")
	methodEdit = regexp.MustCompile(`^(func|body) (\w+)$`)
)

func (e edit) applyTo(t *testing.T, text string) string {
	if e.old == "end" {
		return text + "\n" + e.new
	}
	command := methodEdit.FindStringSubmatch(e.old)
	if command == nil {
		require.Equal(t, 1, strings.Count(text, e.old), "the file has once:\n%s", e.old)
		return strings.Replace(text, e.old, e.new, 1)
	}
	method := regexp.MustCompile(`(?ms)^(func \(\w+ \*\w+\) ` + command[2] + `\(.*?\{\n)(.*?)^\}\n`)
	if command[1] == "func" {
		return method.ReplaceAllString(text, "") + "\n" + e.new
	}
	parts := method.FindStringSubmatch(text)
	require.NotNil(t, parts, e.old)
	indented := strings.ReplaceAll(e.new, "\n}", "\n\t}") // so that a later edit finds the method's end
	return strings.Replace(text, parts[0], parts[1]+indented+"}\n", 1)
}

const root = "../../../.."

package workshop

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// edit replaces a text that occurs once in lock.go. If old is "new " and a name, it creates that file.
type edit struct{ old, new string }

// answer is a reader's possible answer. It passes the exercise unless one of the fields after edits is set.
type answer struct {
	exercise int
	name     string
	edits    []edit
	released bool // the edits apply to the starter in testdata/released_starters
	solved   bool // the edits apply to the exercise's answer
	own      bool // the edits apply to testdata/own_lock.go.txt, which solves exercise 3 with other names than the starters

	breaks   string // the step at which it ends
	rule     string // part of the rule that it breaks there
	story    string // part of what is expected there, and what has happened
	crash    string // part of how it ends the process
	advice   string // where to look
	compiler string // part of the compiler's output
	printed  string // the beginning

	onlyPrinted string // all that it prints
	transcript  string // part of the commands and replies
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
	all = slices.Concat(all, hinted, stepByStep, waiters, carried, mistimed, mistaken, nearMisses(), harmless)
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
				require.Regexp(t, `^contract/\w+\.go:\d+$`, last.Asked)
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
func (a answer) files(t *testing.T) userlock.Files {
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
	hints, err := e.Hints(root)
	require.NoError(t, err)
	code := regexp.MustCompile("(?s)```\\w+\n(.*?)```").FindAllStringSubmatch(hints[2], -1)
	for _, edit := range a.edits {
		for i := range code { // the hint as a reader copies it
			edit.new = strings.Replace(edit.new, fmt.Sprint("hint ", i), code[i][1], 1)
		}
		if name, isNew := strings.CutPrefix(edit.old, "new "); isNew {
			files[name] = []byte(edit.new)
			continue
		}
		require.Equal(t, 1, strings.Count(string(files["lock.go"]), edit.old), "lock.go has once:\n%s", edit.old)
		files["lock.go"] = []byte(strings.Replace(string(files["lock.go"]), edit.old, edit.new, 1))
	}
	return files
}

const root = "../.."

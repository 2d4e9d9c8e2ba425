package lab

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/support/testlevel"
)

// copyLab returns a lab on a copy of the repository with the starter of every exercise, because the
// repository itself may have a reader's solutions. All tests share one copy, for the cache of go build.
func copyLab(t *testing.T) testLab {
	testlevel.Long(t) // the copy has to be compiled
	lab := newLab(t)
	root, err := copied()
	require.NoError(t, err)
	from := lab.Root
	require.NoError(t, filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		name, _ := filepath.Rel(from, path)
		switch {
		case err != nil:
			return err
		case name != "." && d.IsDir() && strings.HasPrefix(d.Name(), "."):
			return fs.SkipDir
		case name != "." && strings.HasPrefix(d.Name(), "."): // a file of an editor
			return nil
		case d.IsDir():
			return os.MkdirAll(filepath.Join(root, name), 0o755)
		case strings.Contains(d.Name(), ".yours"):
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(root, name), text, 0o644)
	}))
	lab.Root = root
	for _, e := range workshop.All() {
		kept, err := e.Reset(root)
		require.NoError(t, err)
		for _, file := range kept {
			require.NoError(t, os.Remove(filepath.Join(root, file)))
		}
	}
	return lab
}

var copied = sync.OnceValues(func() (string, error) { return os.MkdirTemp("", "redislocklab") })

// The commands come in the order in which a reader types them.
func TestExerciseFromStarterToAnswer(t *testing.T) {
	lab := copyLab(t)
	run := lab.run
	folder := filepath.Join(lab.Root, "stage3_lua", "exercise")
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644))
	}

	text := run(exitStatus(1), "exercise", "3")
	require.Contains(t, text, "  BROKEN  gc-pause\n")
	require.Contains(t, run(exitStatus(1), "exercise", "3", "", showAll), "  holds   misdelete\n")
	require.Contains(t, text, "12s DEL -> 1                   |                          -    <- was B's")
	require.Contains(t, text, "This is expected, because you haven't changed the lock yet.")
	require.Contains(t, text, "  Again:  make exercise3 RACE=gc-pause\n  A hint: make hint3\n")
	require.NotContains(t, text, "every interleaving", "later steps must not run")
	story := strings.TrimSpace(text[strings.Index(text, "    clock"):strings.Index(text, "owner-only means")])
	require.Contains(t, run(exitStatus(1), "exercise", "3", "gc-pause"), story, "a replay must print the same run")

	for _, e := range workshop.All() { // hints are printed completely
		hints, err := e.Hints(lab.Root)
		require.NoError(t, err)
		if e.Steps != nil { // each call judges the starter, so one stands for all
			hints = []string{lab.forOpenStep(hints[0], e, findings.Judged{Findings: []findings.Finding{{Race: e.Race}}})}
		}
		for i, hint := range hints {
			printed := run(nil, "hint", fmt.Sprint(e.Number), fmt.Sprint(i+1))
			printed, _, _ = strings.Cut(printed, "\nNext: make hint")
			require.Equal(t, strings.Fields(plain.Replace(hint)), strings.Fields(strings.ReplaceAll(printed, "`", "")))
		}
	}

	write("lock.go", "package exercise\n\nfunc New( {}\n")
	require.Regexp(t, `(?m)^stage3_lua.exercise.lock.go:3:\d+: `, run(exitStatus(1), "exercise", "3"))

	right, err := workshop.Exercises()[2].Solution(lab.Root)
	require.NoError(t, err)
	write("lock.go", string(right["lock.go"]))
	write("unlock.lua", string(right["unlock.lua"]))
	text = run(nil, "exercise", "3")
	require.Regexp(t, `\d schedules; each keeps these promises:\n          owner-only\n`, text)
	require.Contains(t, text, "  Compare: make compare3\n  Next:    make next\n")
	require.Contains(t, text, noOrphanMeans())
	require.NotContains(t, text, "Not tried", "leases end in this exercise")
	require.NotContains(t, text, "clock")
	require.Equal(t, "In Unlock, your code is the same as the answer, except for comments.\n", run(nil, "compare", "3"))
	require.Contains(t, run(nil, "exercise", "3", "gc-pause"), "unlock.lua -> not ours")
	require.Contains(t, run(nil, "exercise", "3", "AAtBAB"), "clock")
	require.Contains(t, run(exitStatus(1), "exercise", "3", "AAAAAA"), "is not enabled there")

	require.Contains(t, run(nil, "reset", "3"), "kept: stage3_lua/exercise/lock.go.yours1\n")
	require.FileExists(t, filepath.Join(folder, "unlock.lua.yours1"))
	require.NoFileExists(t, filepath.Join(folder, "unlock.lua"))
	require.Regexp(t, `nothing\s+to\s+reset`, run(nil, "reset", "3"))
	text = run(nil, "compare", "3")
	require.Contains(t, text, "+   return unlockScript.Run(")
}

// An answer with SetNX is correct. No lease ends before exercise 3, and the output says so.
func TestExerciseNamesWhatItOmits(t *testing.T) {
	lab := copyLab(t)
	file := filepath.Join(lab.Root, "stage2_owner_token", "exercise", "lock.go")
	right, err := workshop.Exercises()[1].Solution(lab.Root)
	require.NoError(t, err)
	answer := string(right["lock.go"])
	require.NoError(t, os.WriteFile(file, []byte(answer), 0o644))
	require.Equal(t, "In TryLock, Unlock, your code is the same as the answer, except for comments.\n", lab.run(nil, "compare", "2"))

	set := regexp.MustCompile(`(?s)owner, err := l.client.Do.*?\n}`)
	require.Regexp(t, set, answer)
	answer = set.ReplaceAllString(answer, "return l.client.SetNX(ctx, key(l.name), token, ttl).Result()\n}")
	require.NoError(t, os.WriteFile(file, []byte(answer), 0o644))
	text := lab.run(nil, "exercise", "2")
	require.Contains(t, text, "Not tried: a pause inside Unlock, during which the lease expires.")
	require.Contains(t, text, "stage 2's lock still breaks", "the reader's lock may not")
	require.Contains(t, text, noOrphanMeans())
	text = lab.run(nil, "compare", "2")
	require.Contains(t, text, "as good as the answer")
	require.Contains(t, strings.Join(strings.Fields(text), " "), "(a key of another type; a command sent twice)")

	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(answer, "if l.token != \"\"", "if false", 1)), 0o644))
	text = lab.run(nil, "compare", "2")
	require.Contains(t, text, "does not pass the exercise yet", "it breaks a rule, but no race")
	require.NotContains(t, text, "also correct")
}

// A waiter that does not wait for its subscription survives the races, and the explorer finds a schedule that breaks it.
func TestExerciseReplaysSchedule(t *testing.T) {
	lab := copyLab(t)
	right, err := workshop.Exercises()[3].Solution(lab.Root)
	require.NoError(t, err)
	hasty := bytes.Replace(right["lock.go"], []byte("ChannelWithSubscriptions()"), []byte("Channel()"), 1)
	require.NoError(t, os.WriteFile(filepath.Join(lab.Root, "stage4_blocking", "exercise", "lock.go"), hasty, 0o644))
	text := lab.run(exitStatus(1), "exercise", "4", "", showAll)
	require.Contains(t, text, "  BROKEN  every interleaving of 2 processes, no expiry, up to 1 delay\n")
	require.Contains(t, text, "bounded-wait means: ")
	story := strings.TrimSpace(text[strings.Index(text, "    clock"):strings.Index(text, "bounded-wait means")])
	schedule := regexp.MustCompile(`make exercise4 SCHEDULE=(\w+)`).FindStringSubmatch(text)
	require.NotNil(t, schedule, text)
	require.Contains(t, lab.run(exitStatus(1), "exercise", "4", schedule[1]), story, "a replay must print the same run")
}

func TestExerciseProgress(t *testing.T) {
	lab := copyLab(t)
	first := filepath.Join(lab.Root, "stage1_setnx", "exercise", "lock.go")
	right, err := workshop.Exercises()[0].Solution(lab.Root)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(first, right["lock.go"], 0o644))
	second := filepath.Join(lab.Root, "stage2_owner_token", "exercise", "lock.go")
	require.NoError(t, os.WriteFile(second, []byte("package exercise\n\nfunc"), 0o644))

	text := lab.run(nil, "progress")
	require.Regexp(t, `(?m)^  done  1  acquire the lock with one command$`, text)
	require.Regexp(t, `(?m)^  open  2  store an owner token  +does not compile$`, text)
	require.Regexp(t, `(?m)^  open  3  compare and delete atomically  +gc-pause$`, text)
	require.Contains(t, text, "Next: make exercise2\n")
	require.Regexp(t, `(?m)^  open 11  a double click buys two tickets  +double-click$`, text)
	require.Regexp(t, `(?m)^  (open|done)     write a test that catches a bug`, text)
	require.Equal(t, len(workshop.All())+1, strings.Count(text, "open")+strings.Count(text, "done"))
}

// plain removes the marks that a terminal does not show.
var plain = strings.NewReplacer("```go", "", "```lua", "", "```", "", "`", "", "### ", "")

func TestWatchJudgesEveryChange(t *testing.T) {
	lab := copyLab(t)
	output, out := io.Pipe()
	lab.Out = out
	lines := bufio.NewScanner(output)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- lab.watchUntil(ctx, "1") }()
	waitFor := func(text string) {
		for lines.Scan() && !strings.Contains(lines.Text(), text) {
		}
	}
	waitFor("BROKEN  crash-before-expire")
	waitFor("waiting for a change")
	right, err := workshop.Exercises()[0].Solution(lab.Root)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(lab.Root, "stage1_setnx", "exercise", "lock.go"), right["lock.go"], 0o644))
	waitFor("Done.")
	cancel()
	waitFor("waiting for a change")
	require.NoError(t, <-done)
}

// The starters of exercises 2 and 3 are the lock of the stage before. That of exercise 1 acquires it with two
// commands, and that of exercise 4 can wait already. They leave out the explanation of errors.
func TestStartersMatchPreviousStage(t *testing.T) {
	root := newLab(t).Root
	for i, differs := range []string{
		`\+.*(SETNX|PEXPIRE|!taken|return false, err|})|-.*SetNX`,
		`package`,
		`package`,
		`\+.*WithoutCancel|-.*(checkContext|return err|})`,
	} {
		e := workshop.Exercises()[i]
		stage, err := os.ReadFile(filepath.Join(root, e.From, "lock.go"))
		require.NoError(t, err)
		starter, err := e.Starter(root)
		require.NoError(t, err)
		before, noStage := sourcecode.WithoutComments("lock.go", stage)
		after, noStarter := sourcecode.WithoutComments("lock.go", starter["lock.go"])
		require.NoError(t, errors.Join(noStage, noStarter))
		before = bytes.ReplaceAll(before, []byte("explain(err)"), []byte("err"))
		if e.Number == 4 {
			after = regexp.MustCompile(`(?s)func \(l \*Lock\) Lock\(.*?\n}\n`).ReplaceAll(after, nil)
		}
		for _, line := range sourcecode.Diff(sourcecode.Lines(before), sourcecode.Lines(after)) {
			require.Regexp(t, `^  |^..(package .*)?\n$|^(`+differs+`)`, line, "exercise %d", e.Number)
		}
	}
}

func TestShopExerciseFromStarterToAnswer(t *testing.T) {
	lab := copyLab(t)
	file := filepath.Join(lab.Root, "simulations", "shop", "exercise10", "handler.go")
	write := func(text string) { require.NoError(t, os.WriteFile(file, []byte(text), 0o644)) }

	text := lab.run(exitStatus(1), "exercise", "10", "", showAll)
	require.Regexp(t, `handler.go,\s+from\s+line\s+26\.`, text)
	require.Contains(t, text, "Exercise 14 adds it.")
	timeline := text[strings.Index(text, "  0s"):strings.Index(text, "\nThis is expected")]
	schedule := regexp.MustCompile(`make exercise10 SCHEDULE=(\S+)`).FindStringSubmatch(text)
	require.NotNil(t, schedule, text)
	require.Contains(t, lab.run(exitStatus(1), "exercise", "10", schedule[1]), timeline)

	starter, err := os.ReadFile(file)
	require.NoError(t, err)
	write(strings.Replace(string(starter), "lock := ", "println(order.Buyer); lock := ", 1))
	require.Regexp(t, `printed this during the run:\n(  Ann\n  Bob|  Bob\n  Ann)\n`, lab.run(exitStatus(1), "exercise", "10", "", showAll))

	write("package exercise\n")
	require.Contains(t, lab.run(exitStatus(1), "exercise", "10"), "the exercise needs func Buy(")

	answer, err := os.ReadFile(file + ".answer")
	require.NoError(t, err)
	onWindows := "\ufeff" + strings.ReplaceAll(string(answer), "\n", "\r\n")
	write(onWindows)
	require.Equal(t, "In Buy, your code is the same as the answer, except for comments.\n", lab.run(nil, "compare", "10"))

	write(strings.Replace(onWindows, "lock := ", "println(order.Buyer); lock := ", 1))
	text = lab.run(nil, "exercise", "10")
	require.NotContains(t, text, "printed this", "no run has failed")
	require.Contains(t, text, "Next:    make next\n")
	require.Contains(t, text, "A lock must cover the whole sale")
	require.Contains(t, lab.run(nil, "compare", "10"), handlerExercise.asGood)
	require.Contains(t, lab.run(nil, "reset", "10"), "kept: simulations/shop/exercise10/handler.go.yours1\n")
}

func TestGoTestInAnExercise(t *testing.T) {
	lab := copyLab(t)
	for number, name := range map[string]string{"1": "lock.go", "12": "handler.go"} {
		e, err := workshop.Find(number)
		require.NoError(t, err)
		folder := filepath.Join(lab.Root, e.Folder)
		goTest := func(passes bool) string {
			command := exec.Command("go", "test", "-vet=off", "-v")
			command.Dir = folder
			command.Env = append(command.Environ(), "LAB_LANG=en")
			output, err := command.CombinedOutput()
			require.Equal(t, passes, err == nil, "%s", output)
			return string(output)
		}
		starter, err := e.Starter(lab.Root)
		require.NoError(t, err)
		answer, err := e.Solution(lab.Root)
		require.NoError(t, err)

		require.Regexp(t, `You haven't started exercise \d+ yet. Edit `+name+` at the TODO on line \d+.*\n--- SKIP`, goTest(true))
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), append(starter[name], "\n// Begun.\n"...), 0o644))
		require.Contains(t, goTest(false), "BROKEN  "+e.Race)
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), answer[name], 0o644))
		require.Contains(t, goTest(true), "Done.")

		require.NotContains(t, lab.run(nil, "reset", number), "_test.go")
		require.FileExists(t, filepath.Join(folder, "simulator_test.go"))
	}
}

func TestTasksArePrintedInChinese(t *testing.T) {
	i18n.Use("zh")
	t.Cleanup(func() { i18n.Use("") })
	lab := newLab(t)
	for _, e := range workshop.All() {
		task, err := e.Task(lab.Root)
		require.NoError(t, err)
		first, _, _ := strings.Cut(task, "\n")
		starter, err := e.Starter(lab.Root)
		require.NoError(t, err)
		judged := findings.Judged{Files: starter, Findings: []findings.Finding{{Step: e.Race, Race: e.Race, Verdict: verdict.Broken}}}
		text := lab.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), false)
		require.Contains(t, strings.Join(strings.Fields(text), ""), strings.Join(strings.Fields(plain.Replace(first)), ""))
		require.NotRegexp(t, englishSentence, strings.ReplaceAll(text, "make exercise", ""), "exercise %d", e.Number)
	}
}

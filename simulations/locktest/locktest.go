package locktest

import (
	"math"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/sourcecode"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// TestLock tests the locks that newLock returns. Each call returns the lock of one process, for the same name.
// C is *redis.Client, or an interface that it implements, such as redis.UniversalClient.
//
// There is one subtest for each race, and one for each promise of the lock, in every interleaving of two processes with
// one expiry and one fault. A lock promises more if it has the methods of locks.Waiter, locks.LossNotifier or
// locks.Fencer. A violation in a short sequence of calls fails the subtest of its promise. The first subtest that fails,
// which has the worst violation, prints the run and the command that repeats it.
//
// newLock should be a function of the lock's package, such as mylock.New. TestLock then builds that package
// once for each process, as in reality. If newLock is a function literal or part of a test, all processes share the
// variables of the package, and TestLock cannot test a lock that holds a mutex during a command, or makes its token from
// the time.
//
// A race in which the lock does not promise to hold is skipped. TestLock ignores REDIS_URL.
//
// A test can call TestLock once. To test several locks, use a subtest for each.
func TestLock[C any, L locks.Locker](t *testing.T, newLock func(client C, name string) L) {
	t.Helper()
	i18n.Use(os.Getenv("LAB_LANG"))
	if userlock.IsChild() {
		userlock.Judge(t, []userlock.Process{{Subject: func() locks.Subject { return userlock.SubjectOf(newLock) }}})
		return // the request names another test
	}
	if _, again := running.LoadOrStore(t.Name(), true); again {
		t.Fatal(i18n.Text("this test has already called TestLock: use a subtest for each lock"))
	}
	t.Cleanup(func() { running.Delete(t.Name()) })
	lock, root, err := locate(newLock, t.Name())
	if err != nil {
		t.Fatal(err)
	}
	judged, err := lock.Run(t.Context(), root, nil)
	if err != nil {
		t.Fatal(err)
	}
	report(t, judged.Conclude(lock))
}

// running has the names of the tests that have called TestLock. A child process finds the lock by the name of its test.
var running sync.Map

// locate finds the source code of a constructor and of the lab. test is the name of the test that runs, which judges the
// lock if its package cannot be built separately.
func locate(newLock any, test string) (lock userlock.Lock, root string, err error) {
	lock = userlock.Lock{Bounds: userlock.DefaultBounds(), Length: userlock.DefaultLength()}
	lock.Offline = true // REDIS_URL may be there for other tests
	lock.Dir, err = os.Getwd()
	if err != nil {
		return lock, "", err
	}
	root, err = findLab(lock.Dir)
	if err != nil {
		return lock, "", err
	}
	constructor := runtime.FuncForPC(reflect.ValueOf(newLock).Pointer())
	file, _ := constructor.FileLine(constructor.Entry())
	path, name := splitName(constructor.Name())
	inTest := strings.HasSuffix(file, "_test.go")
	if inTest {
		path = "." // go test runs in the folder of the package that it tests
	}
	if inTest || strings.ContainsAny(name, ".[") { // a function literal, a method or a generic function
		lock.Test = test
	} else {
		lock.Constructor = name
	}
	lock.Folder, err = sourcecode.PackageFolder(path, file, lock.Dir)
	return lock, root, err
}

// findLab returns the folder of the lab's source code. That in a vendor folder has no go.mod.
func findLab(dir string) (string, error) {
	_, self, _, _ := runtime.Caller(0)
	if folder, err := sourcecode.PackageFolder("redislocklab/simulations/locktest", self, dir); err == nil {
		if root := filepath.Dir(filepath.Dir(folder)); filepath.Base(filepath.Dir(root)) == "vendor" {
			return root, nil
		}
	}
	return sourcecode.Find(dir)
}

// splitName splits the name of a function, such as "example.com/shop/lock.New" or "example.com/shop/lock.TestLock.func1".
func splitName(function string) (path, name string) {
	folder := strings.LastIndex(function, "/") + 1
	dot := folder + strings.Index(function[folder:], ".")
	path, _ = url.PathUnescape(function[:dot]) // of a package "lock.v2", whose dot is %2e
	return path, function[dot+1:]
}

// report runs a subtest for each promise and each race. It fails exactly if the verdict of make judge is not holds.
func report(t *testing.T, c userlock.Conclusion) {
	t.Helper()
	if c.Compiler != "" {
		t.Fatal(c.Compiler + summary(c))
	}
	r := reporter{Conclusion: c}
	for _, promise := range promises(c) {
		t.Run(string(promise), func(t *testing.T) {
			t.Helper() // so that the output names the line that calls TestLock
			r.promise(t, promise)
		})
	}
	for _, race := range c.Races {
		if race.Verdict != verdict.NotOffered {
			t.Run(race.Race, func(t *testing.T) {
				t.Helper()
				r.race(t, race)
			})
		}
	}
	if c.Verdict == verdict.NotJudged {
		t.Error(i18n.Sprintf("not judged: %s", c.Reason) + summary(c))
		return
	}
	text := c.Verdict.Word()
	if r.failed > 1 {
		text += "\n" + i18n.Text("To see the run of another failing subtest, select it with -run.")
	}
	t.Log(text + summary(c))
}

// promises returns the broken promises, the worst first, and then the others.
func promises(c userlock.Conclusion) []judge.Invariant {
	all := slices.Clone(c.Broken)
	if len(c.Explorations) > 0 && !c.Unusable() {
		for _, promise := range c.Explorations[0].Checked {
			if !slices.Contains(all, promise) {
				all = append(all, promise)
			}
		}
	}
	return all
}

// reporter gives each subtest its result.
type reporter struct {
	userlock.Conclusion
	failed int // subtests
}

func (r *reporter) promise(t *testing.T, promise judge.Invariant) {
	t.Helper()
	if i := slices.Index(r.Broken, promise); i >= 0 {
		r.fail(t, r.Violations[i])
		return
	}
	for _, f := range r.Explorations {
		if f.Verdict != verdict.Broken && slices.Contains(f.Checked, promise) && !slices.Contains(f.Bounds.ExcuseDelays, promise) {
			t.Log(describe(f))
		}
	}
}

func (r *reporter) race(t *testing.T, race userlock.Finding) {
	t.Helper()
	switch {
	case race.Verdict == verdict.NotJudged && race.Reason == r.Reason: // which the test prints once
		t.SkipNow()
	case race.Verdict == verdict.NotJudged:
		t.Skip(i18n.Sprintf("not judged: %s", race.Reason))
	case !r.Counts(race):
		t.Skip(i18n.Text("the lock does not promise to pass this race"))
	case race.Verdict == verdict.Broken:
		r.fail(t, race)
	}
}

// fail prints a run only in the first subtest that fails: that of the worst violation, or the one that -run selects.
func (r *reporter) fail(t *testing.T, f userlock.Finding) {
	t.Helper()
	r.failed++
	if r.failed > 1 {
		t.Fail()
		return
	}
	text := strings.TrimPrefix(f.Story, "\n") + "\n"
	if remark := f.Remark(); remark != "" {
		text += markdown.Wrap(remark) + "\n"
	}
	verdictLine := i18n.Sprintf("BROKEN: %s", f.Invariant) + " (" + f.Consequence().Word() + ")"
	t.Error(verdictLine + "\n\n" + text + i18n.Text("Again: ") + command(t.Name()))
}

// summary says what the verdict means, with the sentences of make judge.
func summary(c userlock.Conclusion) (text string) {
	for _, list := range append(c.Scope(), userlock.SentenceList{Heading: i18n.Text("Advice:"), Sentences: c.Guidance}) {
		if len(list.Sentences) > 0 {
			text += "\n" + list.Heading + "\n- " + strings.Join(list.Sentences, "\n- ")
		}
	}
	return text
}

// describe returns the result of an exploration, with the number of schedules if all were tried and could be counted.
func describe(f userlock.Finding) string {
	if f.Verdict != verdict.Holds || f.Schedules == math.MaxInt {
		return i18n.Sprintf("%s: %s", f.Bounds, f.Verdict.Word())
	}
	return i18n.Sprintf("%s: %s, %d schedules", f.Bounds, f.Verdict.Word(), f.Schedules)
}

// command returns the command that repeats a test. It works in every folder of the module.
func command(test string) string {
	again := "go test -run '" + userlock.TestPattern(test) + "'"
	if info, ok := debug.ReadBuildInfo(); ok {
		path := strings.TrimSuffix(info.Path, ".test")
		if path != "" && path != "command-line-arguments" { // go test lock_test.go
			again += " " + path
		}
	}
	return again
}

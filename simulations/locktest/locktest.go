package locktest

import (
	"fmt"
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

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/locks"
)

// TestLock tests the lock implementation that newLock constructs. It calls
// newLock for each process, always with the same name. C must be *redis.Client
// or an interface that it implements, such as redis.UniversalClient.
//
// TestLock runs one subtest per race and one per promise that the lock makes.
// Each promise is checked in every interleaving of two processes with one
// expiry and one fault. A violation in a short sequence of calls also fails its
// promise's subtest. A lock makes additional promises if it implements
// locks.Waiter, locks.LossNotifier or locks.Fencer. The first subtest to fail
// has the worst violation, and it prints the run and a command that repeats it.
//
// newLock should be a function in the lock's package, such as mylock.New.
// TestLock then builds that package once per process, so that each has its own
// variables, as in production. If newLock is a function literal or is defined
// in a test, all processes share the package's variables. In that case,
// TestLock cannot test a lock that holds a mutex during a command or derives
// its token from the time.
//
// go test -race checks the lock only if newLock is a function literal or is
// defined in a test. If a data race then stops the judge, TestLock fails and
// prints the race detector's first report. Not every data race stops it, so a
// pass does not show that the lock has none.
//
// TestLock skips races that the lock does not promise to pass, and accepts a
// delay of up to one TTL after a lost reply. It never uses the server of
// REDIS_URL.
//
// A test may call TestLock only once. To test several locks, use a subtest for
// each.
func TestLock[C any, L locks.Locker](t *testing.T, newLock func(client C, name string) L) {
	t.Helper()
	i18n.Use(os.Getenv("LAB_LANG"))
	if examine.IsChild() {
		examine.Judge(t, []examine.Process{{Subject: func() locks.Subject { return examine.SubjectOf(newLock) }}})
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
	report(t, lock.Conclude(judged))
}

// running contains the names of the tests that have called TestLock. A child
// process uses the test's name to find the lock.
var running sync.Map

// locate finds the source code of the constructor and of the lab. test names
// the running test, which judges the lock itself if the lock's package cannot
// be built separately.
func locate(newLock any, test string) (lock userlock.Lock, root string, err error) {
	lock = userlock.Lock{Bounds: userlock.DefaultBounds(), Length: userlock.DefaultLength()}
	lock.Offline = true // REDIS_URL may be set for other tests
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
		path = "." // go test runs in the tested package's folder
	}
	if inTest || strings.ContainsAny(name, ".[") { // a function literal, a method or a generic function
		lock.Test = test
	} else {
		lock.Constructor = name
	}
	lock.Folder, err = sourcecode.PackageFolder(path, file, lock.Dir)
	return lock, root, err
}

// findLab returns the folder that contains the lab's source code. A vendored
// copy has no go.mod, so it is checked for first.
func findLab(dir string) (string, error) {
	_, self, _, _ := runtime.Caller(0)
	if folder, err := sourcecode.PackageFolder("redislocklab/simulations/locktest", self, dir); err == nil {
		if root := filepath.Dir(filepath.Dir(folder)); filepath.Base(filepath.Dir(root)) == "vendor" {
			return root, nil
		}
	}
	return sourcecode.Find(dir)
}

// splitName splits a qualified function name, such as
// "example.com/shop/lock.New" or "example.com/shop/lock.TestLock.func1", into
// its package path and the rest.
func splitName(function string) (path, name string) {
	folder := strings.LastIndex(function, "/") + 1
	dot := folder + strings.Index(function[folder:], ".")
	path, _ = url.PathUnescape(function[:dot]) // the dot in "lock.v2" is escaped as %2e
	return path, function[dot+1:]
}

// report runs a subtest for each promise and each race. It fails t if and only
// if make judge would give a verdict other than "holds".
func report(t *testing.T, c conclusion.Conclusion) {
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
		t.Error(notJudged(c.Reason) + summary(c))
		return
	}
	text := c.Verdict.Word()
	if r.failed > 1 {
		text += "\n" + i18n.Text("To see the run of another failing subtest, select it with -run.")
	}
	if r.hiddenRace != "" {
		text += "\n" + i18n.Text("For example:") + "\n  " + command(r.hiddenRace)
	}
	t.Log(text + summary(c))
}

// promises returns the broken promises, worst first, followed by the others.
func promises(c conclusion.Conclusion) []oracle.Invariant {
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
	conclusion.Conclusion
	failed     int    // number of failed subtests
	hiddenRace string // the first race's subtest that failed without printing its run
}

func (r *reporter) promise(t *testing.T, promise oracle.Invariant) {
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

func (r *reporter) race(t *testing.T, race findings.Finding) {
	t.Helper()
	switch {
	case race.Verdict == verdict.NotJudged && race.Reason == r.Reason: // the parent test prints this reason
		t.SkipNow()
	case race.Verdict == verdict.NotJudged:
		t.Skip(notJudged(race.Reason))
	case !r.Counts(race):
		t.Skip(i18n.Text("the lock does not promise to pass this race"))
	case race.Verdict == verdict.Broken:
		if r.failed > 0 && r.hiddenRace == "" {
			r.hiddenRace = t.Name()
		}
		r.fail(t, race)
	}
}

// fail marks t as failed. It prints the run only for the first failing subtest,
// which is the one with the worst violation or the one selected by -run.
func (r *reporter) fail(t *testing.T, f findings.Finding) {
	t.Helper()
	r.failed++
	if r.failed > 1 {
		t.Fail()
		return
	}
	text := strings.TrimPrefix(f.Story, "\n") + "\n"
	if remark := conclusion.Remark(f); remark != "" {
		text += fill(subtestColumns, remark) + "\n\n"
	}
	verdictLine := i18n.Sprintf("BROKEN: %s", f.Invariant) + " (" + conclusion.ConsequenceOf(f).Word() + ")"
	t.Error(verdictLine + "\n\n" + text + i18n.Text("Again: ") + command(t.Name()))
}

// describe formats the result of an exploration. It includes the number of
// schedules if all of them were tried and could be counted.
func describe(f findings.Finding) string {
	if f.Verdict != verdict.Holds || f.Schedules == math.MaxInt {
		return i18n.Sprintf("%s: %s", f.Bounds, f.Verdict.Word())
	}
	result := counted{i18n.Mark("%s: %s, %d schedule"), i18n.Mark("%s: %s, %d schedules")}
	return fmt.Sprintf(result.format(f.Schedules), f.Bounds, f.Verdict.Word(), f.Schedules)
}

// command returns a command that reruns the test from any folder in the module.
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

package locktest

import (
	"os"
	"sync"
	"testing"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/userlock"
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
		t.Fatal(i18n.Text("this test has called TestLock before: use a subtest for each lock"))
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

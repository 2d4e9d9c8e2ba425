//go:build unix && long

package realredis_test

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/locks"
)

// renewingLock is a lock that waits, renews its lease and reports its loss.
type renewingLock interface {
	locks.Locker
	locks.Waiter
	locks.LossNotifier
}

// exclusionTest checks that at most one client is in the critical section. A client enters it when it has
// acquired the lock, and leaves it when it unlocks or its lock reports the loss.
type exclusionTest struct {
	*require.Assertions
	t       *testing.T
	server  *realredis.Server
	subject locks.Subject
	name    string
	lease   time.Duration // of every lock call
	locks   []string      // their addresses, as a stack has them

	mu       sync.Mutex
	holders  map[*client]bool
	overlaps []string // one for each client that entered too early
}

// client is one process with one lock.
type client struct {
	renewingLock
	name string
	test *exclusionTest
}

// testExclusion runs a test for each lock that renews its lease, with two clients and a new server, which
// gets the arguments. At the end there must be no overlap, no key and no goroutine.
func testExclusion(t *testing.T, test func(x *exclusionTest, a, b *client), args ...string) {
	t.Helper()
	for _, subject := range beyond.Columns()[4:6] {
		t.Run(subject.Name, func(t *testing.T) {
			x := &exclusionTest{Assertions: require.New(t), t: t, server: realredis.Start(t, args...), subject: subject, lease: lease,
				name: strings.ReplaceAll(t.Name(), "/", " "), holders: map[*client]bool{}}
			test(x, x.client("A"), x.client("B"))
			x.Empty(x.overlaps)
			x.requireNothingLeft()
		})
	}
}

func (x *exclusionTest) client(name string, options ...func(*redis.Options)) *client {
	redis := autoClose(x.t, x.server.Client(options...))
	lock := x.subject.New(redis, x.name).(renewingLock)
	x.locks = append(x.locks, fmt.Sprintf("(%p", lock))
	return &client{lock, name, x}
}

// lockAsync calls Lock in the background. The result arrives in the channel.
func (c *client) lockAsync() <-chan error {
	done := make(chan error, 1)
	go func() {
		err := c.Lock(context.Background(), c.test.lease)
		if err == nil {
			c.test.entered(c)
		}
		done <- err
	}()
	return done
}

// mustLock acquires the lock, which is free or soon will be.
func (c *client) mustLock() {
	c.test.t.Helper()
	c.test.NoError(await(c.lockAsync()))
}

// mustNotLock calls TryLock while another client has the lock.
func (c *client) mustNotLock() {
	c.test.t.Helper()
	taken, err := c.TryLock(context.Background(), c.test.lease)
	c.test.NoError(err)
	c.test.False(taken)
}

func (c *client) unlock() error {
	c.test.mu.Lock()
	delete(c.test.holders, c)
	c.test.mu.Unlock()
	return c.Unlock(context.Background())
}

// awaitLoss waits until the lock reports its loss, and returns the cause.
func (c *client) awaitLoss() error {
	select {
	case <-c.Context().Done():
		return context.Cause(c.Context())
	case <-time.After(limit):
		return fmt.Errorf("%s was not told", c.name)
	}
}

// awaitWaiter waits until a client is in the queue.
func (x *exclusionTest) awaitWaiter() {
	x.t.Helper()
	awaitQueue(x.t, autoClose(x.t, x.server.Client()), x.subject.KeyOf(x.name), 1)
}

// awaitRenewal returns just after the next renewal, so a third of the lease before the one that follows.
func (x *exclusionTest) awaitRenewal() {
	x.t.Helper()
	observer := autoClose(x.t, x.server.Client())
	end := func() time.Duration { return observer.PExpireTime(x.t.Context(), x.subject.KeyOf(x.name)).Val() }
	before := end()
	x.Eventually(func() bool { return end() > before }, limit, tick, "no renewal")
}

func (x *exclusionTest) entered(c *client) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for other := range x.holders {
		if other.Context().Err() == nil {
			x.overlaps = append(x.overlaps, c.name+" entered the critical section while "+other.name+" was in it")
		}
	}
	x.holders[c] = true
}

func (x *exclusionTest) requireNothingLeft() {
	observer := autoClose(x.t, x.server.Client())
	x.Eventually(func() bool {
		keys, err := contract.KeysOf(observer, "*")
		permanent := len(keys) == 1 && x.subject.Keeps != "" && strings.HasSuffix(keys[0], x.subject.Keeps)
		return err == nil && (len(keys) == 0 || permanent)
	}, limit, tick, "a key is left")
	left := ""
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(tick) {
		if left = x.lockGoroutine(); left == "" {
			return
		}
	}
	x.Empty(left, "a goroutine is left")
}

// lockGoroutine returns the stack of a goroutine of the locks in this test; "": there is none.
func (x *exclusionTest) lockGoroutine() string {
	stacks := make([]byte, 1<<22)
	for stack := range strings.SplitSeq(string(stacks[:runtime.Stack(stacks, true)]), "\n\n") {
		if slices.ContainsFunc(x.locks, func(lock string) bool { return strings.Contains(stack, lock) }) {
			return stack
		}
	}
	return ""
}

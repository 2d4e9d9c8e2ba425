//go:build unix

package peers

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
)

func succeeds(day, context.Context) error { return nil }

func outlastsTheLease(_ day, ctx context.Context) error {
	select {
	case <-ctx.Done():
	case <-time.After(dayTTL + dayWait/4):
	}
	return ctx.Err()
}

// losesAServer succeeds, but only after its context and its lease have ended.
func losesAServer(d day, ctx context.Context) error {
	d.silence()
	select {
	case <-ctx.Done():
	case <-time.After(dayTTL*3/2 + dayWait):
		d.t.Error("the work is told more than half a lease late")
	}
	for _, observer := range d.observers[1:] {
		require.Eventually(d.t, func() bool { return observer.Exists(d.t.Context(), d.key).Val() == 0 }, dayTTL, dayWait/20)
	}
	return nil
}

// badDay returns the cases for a function. stage5_renewal/with_lock_test.go has those for WithLock.
func badDay(p printed) []badCase {
	return slices.Concat(troubledWork(p), failedWaits(p), shortOutages(p))
}

func troubledWork(p printed) []badCase {
	silentAtFirst := badCase{name: "one server is silent", before: day.silence, want: p.failures.timedOut, keyMayStay: true}
	silentLater := badCase{name: "one server falls silent during the work", work: losesAServer, want: p.unanswered, keyMayStay: true}
	longWork := badCase{name: "the work outlasts the lease", work: outlastsTheLease, want: context.DeadlineExceeded}
	if p.servers > 1 {
		silentAtFirst.work, silentAtFirst.want = succeeds, nil
		silentLater.want = p.stale
	}
	if p.renews {
		silentLater.want, longWork.want = p.stale, nil
	}
	return []badCase{
		{name: "the work fails", work: func(day, context.Context) error { return errWork }, want: errWork},
		{name: "the work panics", work: func(day, context.Context) error { panic(errWork) }, want: errPanic},
		{name: "an idle holder outlasts the wait", work: func(d day, ctx context.Context) error {
			before := d.commands()
			time.Sleep(dayTTL/2 + dayWait/4)
			require.Less(d.t, d.commands()-before, 20, "an idle holder only renews")
			return ctx.Err()
		}},
		longWork,
		{name: "the caller cancels the work", want: context.Canceled, work: func(d day, ctx context.Context) error {
			d.cancel()
			<-ctx.Done()
			require.Never(d.t, func() bool { return !d.held() }, dayWait/4, dayWait/20, "the work has not stopped yet")
			return ctx.Err()
		}},
		{name: "the lock becomes free", before: func(d day) { d.occupy(dayWait / 10) }, work: succeeds},
		{name: "the key is lost", want: p.stale, work: func(d day, ctx context.Context) error {
			d.deleteKey()
			<-ctx.Done()
			return nil
		}},
		silentAtFirst,
		{name: "one server falls silent before the release", want: p.unanswered, keyMayStay: true, work: func(d day, _ context.Context) error {
			d.silence()
			return nil
		}},
		silentLater,
	}
}

type badCase struct {
	name                     string
	before, meanwhile, after func(d day)                            // relative to the call
	ttl                      time.Duration                          // 0: dayTTL
	noDeadline               bool                                   // in the caller's context
	wait                     time.Duration                          // 0: dayWait
	work                     func(d day, ctx context.Context) error // nil: it must not be called
	want                     error
	atLeast, atMost          time.Duration // for the call; 0: no limit
	busy                     bool          // the error may be redislock.ErrNotObtained
	durable                  bool          // the servers keep their keys when they restart
	keyMayStay               bool          // until its lease ends
}

func TestSnippetsOnABadDay(t *testing.T) {
	testlevel.Long(t)
	for _, p := range printedFunctions {
		for _, test := range badDay(p) {
			t.Run(p.name+"/"+test.name, func(t *testing.T) {
				t.Parallel()
				test.run(t, p)
			})
		}
	}
}

func (test badCase) run(t *testing.T, p printed) {
	var servers []*realredis.Server
	var args []string
	if test.durable {
		args = []string{"--appendonly", "yes", "--appendfsync", "always"}
	}
	for range p.servers {
		servers = append(servers, realredis.Start(t, args...))
	}
	call, observers := p.bind(t, servers, cmp.Or(test.ttl, dayTTL)), connect(t, servers, defaultOptions)
	ctx, cancel := context.WithTimeout(t.Context(), 5*dayTTL+test.wait)
	defer cancel()
	if test.noDeadline {
		ctx = context.WithoutCancel(ctx)
	}
	d := day{p, t, cancel, call, servers, observers, new(sync.WaitGroup)}
	if test.before != nil {
		test.before(d)
	}

	if test.meanwhile != nil {
		d.events.Go(func() { test.meanwhile(d) })
	}
	began := time.Now()
	worked, err := test.call(ctx, d)
	require.GreaterOrEqual(t, time.Since(began), test.atLeast)
	require.Less(t, time.Since(began), cmp.Or(test.atMost, time.Hour))
	d.events.Wait()
	if test.after != nil {
		test.after(d)
	}
	servers[0].Continue()
	require.NotErrorIs(t, ctx.Err(), context.DeadlineExceeded, "the function must return before the caller's timeout")
	requireResult(t, test.want, err)
	require.True(t, test.busy || !errors.Is(err, redislock.ErrNotObtained), "only a busy lock gives ErrNotObtained")
	require.Equal(t, test.work != nil, worked)
	require.True(t, test.keyMayStay || !d.held(), "the lock is released")

	repeated := call(t.Context(), 5*dayTTL, func(context.Context) error { return nil })
	require.NoError(t, repeated, "a key that stays is no longer renewed")
}

func (test badCase) call(ctx context.Context, d day) (worked bool, err error) {
	for range 3 {
		err = recovering(func() error {
			return d.call(ctx, cmp.Or(test.wait, dayWait), func(ctx context.Context) error {
				worked = true
				require.NotNil(d.t, test.work, "the work must not be called")
				return test.work(d, ctx)
			})
		})
		// Now and then the wait expires during a request, and redislock does not say that the lock was busy.
		if test.want != redislock.ErrNotObtained || errors.Is(err, test.want) {
			break
		}
	}
	return worked, err
}

func requireResult(t *testing.T, want, err error) {
	switch {
	case want == errWrongPassword:
		require.True(t, redis.HasErrorPrefix(err, want.Error()), "%v", err)
	case isTimeout(want):
		require.True(t, isTimeout(err), "%v", err)
	default:
		require.ErrorIs(t, err, want)
	}
}

// While one server is silent, two callers can each get one of the other two. The first attempt here always ends that way.
func TestSnippetOfRedsyncServesTwoCallersWhileAServerIsSilent(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	servers := []*realredis.Server{realredis.Start(t), realredis.Start(t), realredis.Start(t)}
	callers := []withLock{bindRedsync(t, servers, dayTTL), bindRedsync(t, servers, dayTTL)}
	servers[0].Pause()
	defer servers[0].Continue()
	require.NoError(t, connect(t, servers[1:], defaultOptions)[0].Set(t.Context(), "order", otherProcess, dayWait/5).Err())

	const wait = 4 * time.Second // less than the client's read timeout
	results := make(chan error, len(callers))
	for _, call := range callers {
		go func() { results <- call(t.Context(), wait, func(context.Context) error { return nil }) }()
	}
	for range callers {
		require.NoError(t, <-results)
	}
}

// isTimeout accepts both errors, because go-redis gives the connection the deadline of the context.
func isTimeout(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded)
}

func recovering(f func() error) (err error) {
	defer func() {
		if recover() == errWork {
			err = errPanic
		}
	}()
	return f()
}

//go:build unix

package peers

import (
	"cmp"
	"context"
	"errors"
	"os"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/realredis"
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
	silentAtFirst := badCase{name: "one server is silent", before: day.silence, want: cmp.Or(p.unanswered, context.DeadlineExceeded), keyMayStay: true}
	silentLater := badCase{name: "one server falls silent during the work", work: losesAServer, want: p.unanswered, keyMayStay: true}
	longWork := badCase{name: "the work outlasts the lease", work: outlastsTheLease, want: context.DeadlineExceeded}
	if p.servers > 1 {
		silentAtFirst.work, silentAtFirst.want = succeeds, nil
		silentLater.want = p.stale
	}
	if p.renews {
		silentLater.want, longWork.want = p.stale, nil
	}
	cases := []badCase{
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
		{name: "the lock stays busy", before: func(d day) { d.occupy(dayTTL) }, want: errBusy},
		{name: "the caller cancels the wait", want: context.Canceled, before: func(d day) { d.occupy(dayTTL) }, meanwhile: func(d day) {
			d.cancel()
		}},
		{name: "a nested call finds the lock busy", want: errBusy, work: func(d day, ctx context.Context) error {
			return d.call(ctx, dayWait/2, func(context.Context) error { return nil })
		}},
		// The first attempt can still fail with EOF on a closed connection, and withRueidislock makes one per second.
		{name: "the password is wrong", wait: 3500 * time.Millisecond, before: day.changePassword, reply: "WRONGPASS", after: func(d day) { d.configure("requirepass", "") }},
		{name: "the servers are dead", before: day.kill, want: syscall.ECONNREFUSED, after: day.restart},
		{name: "the servers are dead and the TTL is short", ttl: dayWait / 2, noDeadline: true, before: day.kill, want: syscall.ECONNREFUSED, after: day.restart},
		{name: "the servers die during the wait", ttl: longTTL, wait: outage, want: syscall.ECONNREFUSED, after: day.restart,
			before: func(d day) { d.occupy(time.Hour) }, meanwhile: func(d day) {
				time.Sleep(dayWait / 2)
				d.kill()
			}},
		{name: "the lock becomes free", before: func(d day) { d.occupy(dayWait / 10) }, work: succeeds},
		{name: "the key is lost", want: p.stale, work: func(d day, ctx context.Context) error {
			for _, observer := range d.observers {
				require.NoError(d.t, observer.Del(d.t.Context(), d.key).Err())
			}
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
	if p.name == "redislock" || p.name == "rueidislock" { // redsync's attempts end with the wait
		cases = append(cases, badCase{name: "the last attempt succeeds after the wait", ttl: longTTL, wait: dayWait * 3 / 2, want: errBusy,
			before: func(d day) { d.occupy(dayWait * 3 / 2) }, meanwhile: func(d day) {
				time.Sleep(dayWait * 3 / 4) // before rueidislock's second round
				d.silence()
				time.Sleep(dayWait)
				d.all[0].Continue()
			}, after: func(d day) {
				require.Zero(d.t, d.observers[0].Exists(d.t.Context(), d.key).Val())
			}})
	}
	if p.name == "redislock" { // it returns the first error
		return cases
	}
	return append(cases,
		badCase{name: "the servers restart during the wait", ttl: longTTL, wait: outage + 5*dayWait, work: succeeds, before: func(d day) { d.occupy(time.Hour) }, meanwhile: func(d day) {
			time.Sleep(dayWait / 2)
			d.kill()
			time.Sleep(outage)
			d.restart()
		}},
		badCase{name: "the memory is full at first", wait: 2 * outage, work: succeeds, before: func(d day) { d.configure("maxmemory", "1") }, meanwhile: func(d day) {
			time.Sleep(dayWait)
			d.configure("maxmemory", "0")
		}},
	)
}

type badCase struct {
	name                     string
	before, meanwhile, after func(d day)                            // relative to the call
	ttl                      time.Duration                          // 0: dayTTL
	noDeadline               bool                                   // in the caller's context
	wait                     time.Duration                          // 0: dayWait
	work                     func(d day, ctx context.Context) error // nil: it must not be called
	want                     error
	reply                    string // instead of want: the code of the error that Redis sends
	keyMayStay               bool   // until its lease ends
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
	for range p.servers {
		servers = append(servers, realredis.Start(t))
	}
	call, observers := p.bind(t, servers, cmp.Or(test.ttl, dayTTL)), connect(t, servers, defaultOptions)
	ctx, cancel := context.WithTimeout(t.Context(), 5*dayTTL+test.wait)
	defer cancel()
	if test.noDeadline {
		ctx = context.WithoutCancel(ctx)
	}
	d := day{p, t, cancel, call, servers, observers}
	if test.before != nil {
		test.before(d)
	}

	var events sync.WaitGroup
	if test.meanwhile != nil {
		events.Go(func() { test.meanwhile(d) })
	}
	worked := false
	err := recovering(func() error {
		return call(ctx, cmp.Or(test.wait, dayWait), func(ctx context.Context) error {
			worked = true
			require.NotNil(t, test.work, "the work must not be called")
			return test.work(d, ctx)
		})
	})
	events.Wait()
	if test.after != nil {
		test.after(d)
	}
	servers[0].Continue()
	require.NotErrorIs(t, ctx.Err(), context.DeadlineExceeded, "the function must return before the caller's timeout")
	if test.reply != "" {
		require.ErrorContains(t, err, test.reply)
	} else if isTimeout(test.want) {
		require.True(t, isTimeout(err), "%v", err)
	} else {
		require.ErrorIs(t, err, test.want)
	}
	require.Equal(t, test.want == errBusy && !worked, err == errBusy, "only a busy lock gives errBusy: %v", err)
	require.Equal(t, test.work != nil, worked)
	require.True(t, test.keyMayStay || !d.held(), "the lock is released")

	repeated := call(t.Context(), 5*dayTTL, func(context.Context) error { return nil })
	require.NoError(t, repeated, "a key that stays is no longer renewed")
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

// With its options unchanged, the snippet uses client tracking, which only a real server has. Because this waiter's
// first round never ends, only the release can wake it before the lease expires.
func TestSnippetOfRueidislockWakesAWaiterOnARealServer(t *testing.T) {
	testlevel.Long(t)
	const ttl, wait = time.Hour, time.Minute
	server := realredis.Start(t)
	withLock := func(work func(context.Context) error) error {
		locker, err := rueidislock.NewLocker(lockerOption(server.Addr(), ttl))
		if err != nil {
			return err
		}
		defer locker.Close()
		return withRueidislock(t.Context(), oneRound{locker, t}, "order", wait, work)
	}
	waiter := make(chan error, 1)
	require.NoError(t, withLock(func(context.Context) error {
		go func() { waiter <- withLock(func(context.Context) error { return nil }) }()
		time.Sleep(300 * time.Millisecond)
		require.Empty(t, waiter, "the lock is held")
		return nil
	}))
	require.NoError(t, <-waiter)
}

// oneRound lets WithContext wait for a minute, whatever its caller's limit is.
type oneRound struct {
	rueidislock.Locker
	t *testing.T
}

func (o oneRound) WithContext(_ context.Context, key string) (context.Context, context.CancelFunc, error) {
	ctx, cancel := context.WithTimeout(o.t.Context(), time.Minute)
	o.t.Cleanup(cancel)
	held, release, err := o.Locker.WithContext(ctx, key)
	assert.NoError(o.t, err, "the release has not woken the waiter")
	return held, release, err
}

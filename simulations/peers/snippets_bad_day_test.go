//go:build unix

package peers

import (
	"context"
	"errors"
	"strconv"
	"testing"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/realredis"
)

const (
	dayTTL       = 3 * time.Second
	dayWait      = time.Second
	otherProcess = "another process"
)

var (
	errWork  = errors.New("the work has failed")
	errPanic = errors.New("the panic has reached the caller")
)

// printed is a function of snippets.go. It runs on real servers with default clients, because the embedded server has
// no client tracking.
type printed struct {
	name          string
	servers       int
	key           string
	gaveUp, stale error // the results of a wait that ends, and of a lock that was lost
	bind          func(t *testing.T, servers []*realredis.Server) withLock
}

type withLock func(ctx context.Context, wait time.Duration, work func(context.Context) error) error

var printedFunctions = []printed{
	{"redislock", 1, "order", context.DeadlineExceeded, redislock.ErrLockNotHeld, bindRedislock},
	{"redsync", 1, "order", redsync.ErrFailed, redsync.ErrLockAlreadyExpired, bindRedsync},
	{"redsync on 3 servers", 3, "order", redsync.ErrFailed, redsync.ErrLockAlreadyExpired, bindRedsync},
	{"rueidislock", 1, "rueidislock:0:order", context.DeadlineExceeded, rueidislock.ErrNotLocked, bindRueidislock},
}

func defaultClients(t *testing.T, servers []*realredis.Server) (clients []redis.UniversalClient) {
	for _, server := range servers {
		client := redis.NewClient(&redis.Options{Addr: server.Addr()})
		t.Cleanup(func() { _ = client.Close() })
		require.NoError(t, client.Ping(t.Context()).Err())
		clients = append(clients, client)
	}
	return clients
}

func bindRedislock(t *testing.T, servers []*realredis.Server) withLock {
	client := defaultClients(t, servers)[0]
	return func(ctx context.Context, wait time.Duration, work func(context.Context) error) error {
		return withRedislock(ctx, client, "order", dayTTL, wait, work)
	}
}

func bindRedsync(t *testing.T, servers []*realredis.Server) withLock {
	all := redsync.New(Pools(defaultClients(t, servers))...)
	return func(ctx context.Context, wait time.Duration, work func(context.Context) error) error {
		return withRedsync(ctx, all, "order", dayTTL, wait, work)
	}
}

func bindRueidislock(t *testing.T, servers []*realredis.Server) withLock {
	locker, err := rueidislock.NewLocker(lockerOption(servers[0].Addr(), dayTTL))
	require.NoError(t, err)
	t.Cleanup(locker.Close)
	return func(ctx context.Context, wait time.Duration, work func(context.Context) error) error {
		return withRueidislock(ctx, locker, "order", wait, work)
	}
}

// day is one call of a printed function, and what can happen to it.
type day struct {
	printed
	t         *testing.T
	cancel    context.CancelFunc // ends the caller's context
	first     *realredis.Server
	observers []redis.UniversalClient // of another process, one for each server
}

func (d day) occupy(lease time.Duration) {
	for _, observer := range d.observers {
		require.NoError(d.t, observer.Set(d.t.Context(), d.key, otherProcess, lease).Err())
	}
}

// held reports whether the function has its key on a majority of the servers.
func (d day) held() bool {
	keys := 0
	for _, observer := range d.observers {
		if value := observer.Get(d.t.Context(), d.key).Val(); value != "" && value != otherProcess {
			keys++
		}
	}
	return keys > d.servers/2
}

// commands counts those that the first server has executed, also in scripts.
func (d day) commands() int {
	n, err := strconv.Atoi(d.observers[0].InfoMap(d.t.Context(), "stats").Item("Stats", "total_commands_processed"))
	require.NoError(d.t, err)
	return n
}

// silence stops the first server for longer than a lease.
func (d day) silence() {
	d.first.Pause()
	resumed := make(chan struct{})
	time.AfterFunc(dayTTL+dayWait, func() { d.first.Continue(); close(resumed) })
	d.t.Cleanup(func() { <-resumed })
}

func succeeds(day, context.Context) error { return nil }

func waitsForItsContext(_ day, ctx context.Context) error {
	<-ctx.Done()
	return ctx.Err()
}

// badDay returns the cases for a function. stage5_renewal/with_lock_test.go has those for WithLock.
func badDay(p printed) []badCase {
	silentAtFirst := badCase{name: "one server is silent", before: day.silence, want: p.gaveUp, keyMayStay: true}
	if p.servers > 1 {
		silentAtFirst.work, silentAtFirst.want = succeeds, nil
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
		{name: "the work waits for its context", work: waitsForItsContext, want: context.DeadlineExceeded},
		{name: "the caller cancels the work", want: context.Canceled, work: func(d day, ctx context.Context) error {
			d.cancel()
			<-ctx.Done()
			require.Never(d.t, func() bool { return !d.held() }, dayWait/4, dayWait/20, "the work has not stopped yet")
			return ctx.Err()
		}},
		{name: "the lock stays busy", before: func(d day) { d.occupy(dayTTL) }, want: p.gaveUp},
		{name: "the lock becomes free", before: func(d day) { d.occupy(dayWait / 10) }, work: succeeds},
		{name: "the key is lost", want: p.stale, work: func(d day, ctx context.Context) error {
			for _, observer := range d.observers {
				require.NoError(d.t, observer.Del(d.t.Context(), d.key).Err())
			}
			<-ctx.Done()
			return nil
		}},
		silentAtFirst,
		{name: "one server falls silent during the work", want: errWork, keyMayStay: true, work: func(d day, ctx context.Context) error {
			d.first.Pause()
			defer d.first.Continue()
			select {
			case <-ctx.Done():
			case <-time.After(dayTTL*3/2 + dayWait):
				d.t.Error("the work is told more than half a lease late")
			}
			return errWork
		}},
	}
}

type badCase struct {
	name       string
	before     func(d day)
	work       func(d day, ctx context.Context) error // nil: it must not be called
	want       error
	keyMayStay bool // until its lease ends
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
	call, observers := p.bind(t, servers), defaultClients(t, servers)
	ctx, cancel := context.WithTimeout(t.Context(), 2*dayTTL)
	defer cancel()
	d := day{p, t, cancel, servers[0], observers}
	if test.before != nil {
		test.before(d)
	}

	worked := false
	err := recovering(func() error {
		return call(ctx, dayWait, func(ctx context.Context) error {
			worked = true
			require.NotNil(t, test.work, "the work must not be called")
			return test.work(d, ctx)
		})
	})
	require.ErrorIs(t, err, test.want)
	require.Equal(t, test.work != nil, worked)
	require.True(t, test.keyMayStay || !d.held(), "the lock is released")

	repeated := call(t.Context(), 5*dayTTL, func(context.Context) error { return nil })
	require.NoError(t, repeated, "a key that stays is no longer renewed")
}

func recovering(f func() error) (err error) {
	defer func() {
		if recover() == errWork {
			err = errPanic
		}
	}()
	return f()
}

//go:build unix

package peers

import (
	"context"
	"errors"
	"os"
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

// printed is a function of snippets.go. It runs on real servers, because the embedded server has no client tracking.
type printed struct {
	name          string
	servers       int
	key           string
	gaveUp, stale error // the results of a wait that ends, and of a lock that was lost
	unanswered    error // the result of a release while the first server is silent
	renews        bool
	bind          func(t *testing.T, servers []*realredis.Server) withLock
}

type withLock func(ctx context.Context, wait time.Duration, work func(context.Context) error) error

var printedFunctions = []printed{
	{"redislock", 1, "order", context.DeadlineExceeded, redislock.ErrLockNotHeld, os.ErrDeadlineExceeded, false, bindRedislock},
	{"redsync", 1, "order", redsync.ErrFailed, redsync.ErrLockAlreadyExpired, context.DeadlineExceeded, false, bindRedsync},
	{"redsync on 3 servers", 3, "order", redsync.ErrFailed, redsync.ErrLockAlreadyExpired, nil, false, bindRedsync},
	// The page states the limit that withRueidislock returns nil after a failed release.
	{"rueidislock", 1, "rueidislock:0:order", context.DeadlineExceeded, rueidislock.ErrNotLocked, nil, true, bindRueidislock},
}

func defaultOptions(address string) *redis.Options { return &redis.Options{Addr: address} }

func connect(t *testing.T, servers []*realredis.Server, options func(address string) *redis.Options) (clients []redis.UniversalClient) {
	for _, server := range servers {
		client := redis.NewClient(options(server.Addr()))
		t.Cleanup(func() { _ = client.Close() })
		require.NoError(t, client.Ping(t.Context()).Err())
		clients = append(clients, client)
	}
	return clients
}

func bindRedislock(t *testing.T, servers []*realredis.Server) withLock {
	// With the defaults, a release would take too long to give up on a silent server.
	client := connect(t, servers, func(address string) *redis.Options {
		return &redis.Options{Addr: address, ReadTimeout: dayWait * 3 / 2, MaxRetries: 1}
	})[0]
	return func(ctx context.Context, wait time.Duration, work func(context.Context) error) error {
		return withRedislock(ctx, client, "order", dayTTL, wait, work)
	}
}

func bindRedsync(t *testing.T, servers []*realredis.Server) withLock {
	all := redsync.New(Pools(connect(t, servers, clientOptions))...)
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

// silence pauses the first server until the function has returned.
func (d day) silence() { d.first.Pause() }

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
	silentAtFirst := badCase{name: "one server is silent", before: day.silence, want: p.gaveUp, keyMayStay: true}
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
		{name: "one server falls silent before the release", want: p.unanswered, keyMayStay: true, work: func(d day, _ context.Context) error {
			d.silence()
			return nil
		}},
		silentLater,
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
	call, observers := p.bind(t, servers), connect(t, servers, defaultOptions)
	ctx, cancel := context.WithTimeout(t.Context(), 5*dayTTL)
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
	d.first.Continue()
	require.NotErrorIs(t, ctx.Err(), context.DeadlineExceeded, "the function must return before the caller's timeout")
	require.ErrorIs(t, err, test.want)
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
	callers := []withLock{bindRedsync(t, servers), bindRedsync(t, servers)}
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

func recovering(f func() error) (err error) {
	defer func() {
		if recover() == errWork {
			err = errPanic
		}
	}()
	return f()
}

// With its options unchanged, the snippet uses client tracking, which only a real server has. A waiter then does not
// poll, so only the release can wake it before the lease ends.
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
		return withRueidislock(t.Context(), locker, "order", wait, work)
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

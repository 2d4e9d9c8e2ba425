//go:build unix

package peers

import (
	"context"
	"errors"
	"os"
	"strconv"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
)

const (
	dayTTL       = 3 * time.Second
	dayWait      = time.Second
	longTTL      = 10 * time.Second // outlasts a short outage
	outage       = 4 * dayWait      // longer than rueidislock's timeout for a reply
	otherProcess = "another process"
	password     = "old" // a server without a password accepts any
)

var (
	errWork  = errors.New("the work has failed")
	errPanic = errors.New("the panic has reached the caller")

	errWrongPassword = errors.New("WRONGPASS") // stands for Redis's reply with this code
)

// printed is a function of snippets.go. It runs on real servers, because the embedded server has no client tracking.
type printed struct {
	name       string
	servers    int
	key        string
	stale      error // the result of a lock that was lost
	unanswered error // the result of a release while the first server is silent
	renews     bool
	failures   failures
	bind       func(t *testing.T, servers []*realredis.Server, ttl time.Duration) withLock
}

// failures are what a function returns if it does not get the lock. The first three are its row in the page's table.
type failures struct {
	busy, wrongPassword, dead error
	timedOut, cancelled       error // the wait, whatever the server does
}

var (
	redislockFailures   = failures{redislock.ErrNotObtained, errWrongPassword, syscall.ECONNREFUSED, context.DeadlineExceeded, context.Canceled}
	redsyncFailures     = failures{redsync.ErrFailed, redsync.ErrFailed, redsync.ErrFailed, redsync.ErrFailed, redsync.ErrFailed}
	rueidislockFailures = failures{context.DeadlineExceeded, context.DeadlineExceeded, context.DeadlineExceeded, context.DeadlineExceeded, context.Canceled}
)

type withLock func(ctx context.Context, wait time.Duration, work func(context.Context) error) error

var printedFunctions = []printed{
	{"redislock", 1, "order", redislock.ErrLockNotHeld, os.ErrDeadlineExceeded, false, redislockFailures, bindRedislock},
	{"redsync", 1, "order", redsync.ErrLockAlreadyExpired, context.DeadlineExceeded, false, redsyncFailures, bindRedsync},
	{"redsync on 3 servers", 3, "order", redsync.ErrLockAlreadyExpired, nil, false, redsyncFailures, bindRedsync},
	// The page states the limit that withRueidislock returns nil after a failed release.
	{"rueidislock", 1, "rueidislock:0:order", rueidislock.ErrNotLocked, nil, true, rueidislockFailures, bindRueidislock},
}

func defaultOptions(address string) *redis.Options { return &redis.Options{Addr: address} }

func connect(t *testing.T, servers []*realredis.Server, options func(address string) *redis.Options) (clients []redis.UniversalClient) {
	for _, server := range servers {
		o := options(server.Addr())
		o.Password = password
		client := redis.NewClient(o)
		t.Cleanup(func() { _ = client.Close() })
		require.NoError(t, client.Ping(t.Context()).Err())
		clients = append(clients, client)
	}
	return clients
}

func bindRedislock(t *testing.T, servers []*realredis.Server, ttl time.Duration) withLock {
	client := connect(t, servers, func(address string) *redis.Options {
		options := clientOptions(address)
		options.ReadTimeout = dayWait * 3 / 2 // with the default, the cases with a silent server take too long
		return options
	})[0]
	return func(ctx context.Context, wait time.Duration, work func(context.Context) error) error {
		return withRedislock(ctx, client, "order", ttl, wait, work)
	}
}

func bindRedsync(t *testing.T, servers []*realredis.Server, ttl time.Duration) withLock {
	all := redsync.New(Pools(connect(t, servers, clientOptions))...)
	return func(ctx context.Context, wait time.Duration, work func(context.Context) error) error {
		return withRedsync(ctx, all, "order", ttl, wait, work)
	}
}

func bindRueidislock(t *testing.T, servers []*realredis.Server, ttl time.Duration) withLock {
	option := lockerOption(servers[0].Addr(), ttl)
	option.ClientOption.Password = password
	locker, err := rueidislock.NewLocker(option)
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
	call      withLock
	all       []*realredis.Server
	observers []redis.UniversalClient // of another process, one for each server
	events    *sync.WaitGroup         // what happens during the call
}

func (d day) occupy(lease time.Duration) {
	for _, observer := range d.observers {
		require.NoError(d.t, observer.Set(d.t.Context(), d.key, otherProcess, lease).Err())
	}
}

func (d day) deleteKey() {
	for _, observer := range d.observers {
		require.NoError(d.t, observer.Del(d.t.Context(), d.key).Err())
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
func (d day) silence() { d.all[0].Pause() }

func (d day) configure(setting, value string) {
	for _, observer := range d.observers {
		require.NoError(d.t, observer.ConfigSet(context.Background(), setting, value).Err())
	}
}

// changePassword closes all connections except those of the observers.
func (d day) changePassword() {
	d.configure("requirepass", "new")
	for _, observer := range d.observers {
		require.NoError(d.t, observer.ClientKillByFilter(d.t.Context(), "TYPE", "normal").Err())
	}
}

func (d day) kill() {
	for _, server := range d.all {
		server.Kill()
	}
}

func (d day) restart() {
	for _, server := range d.all {
		server.Restart()
	}
}

// killFor kills the servers, and restarts them in the background.
func (d day) killFor(length time.Duration) {
	d.kill()
	d.events.Go(func() {
		time.Sleep(length)
		d.restart()
	})
}

// stallFor pauses the servers, which then answer everything that has arrived meanwhile.
func (d day) stallFor(length time.Duration) {
	for _, server := range d.all {
		server.Pause()
		d.events.Go(func() {
			time.Sleep(length)
			server.Continue()
		})
	}
}

package bench

import (
	"context"
	cryptorand "crypto/rand"
	"crypto/tls"
	"errors"
	"math/rand/v2"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/peers"
)

// contestant is a lock to measure.
type contestant struct {
	name          string
	waits, renews bool
	fromArticle   bool // only lock and unlock are measured
	new           func(p *process, name string) locks.Locker
}

// floor is the cheapest lock that deletes only its own key: one SET and one script.
const floor = "SET, EVALSHA"

// contestants returns all locks to measure. The first one is the floor.
func contestants() []contestant {
	all := []contestant{{name: floor, new: func(p *process, name string) locks.Locker {
		return &raw{p.clients()[0], "lock:{" + name + "}"}
	}}}
	for _, s := range beyond.Columns() {
		name, _, _ := strings.Cut(s.Name, "_") // "stage1_setnx"
		_, waits := s.Sample().(locks.Waiter)
		_, renews := s.Sample().(locks.LossNotifier)
		all = append(all, contestant{name: name, waits: waits, renews: renews, new: holderOf(s)})
	}
	for _, s := range articles.Subjects() {
		if name := strings.TrimPrefix(s.Name, "article2/"); name != s.Name {
			all = append(all, contestant{name: name, fromArticle: true, new: holderOf(s)})
		}
	}
	return append(all,
		contestant{name: "redislock+jitter", waits: true, new: func(p *process, name string) locks.Locker {
			lock := peers.NewCarefulRedislock(p.clients()[0], name)
			lock.Retry = func() redislock.RetryStrategy { return &jitteredRetry{} }
			return lock
		}},
		contestant{name: "redsync", waits: true, new: func(p *process, name string) locks.Locker {
			return peers.NewCarefulRedsync(peers.Pools(p.clients()[:1]), name)
		}},
		contestant{name: "rueidislock", waits: true, renews: true, new: func(p *process, name string) locks.Locker {
			return p.rueidis().Another(name)
		}})
}

// supported returns the contestants that work on these servers: native needs DELEX.
func supported(t *testing.T, addrs []string) (all []contestant) {
	for _, c := range contestants() {
		p := &process{wire: &wire{}, addrs: addrs}
		lock := c.new(p, "supported-"+c.name)
		if _, err := lock.TryLock(t.Context(), lease); !errors.Is(err, native.ErrNoDelex) {
			require.NoError(t, err)
			require.NoError(t, lock.Unlock(t.Context()))
			all = append(all, c)
		}
		p.end()
	}
	return all
}

func holderOf(s locks.Subject) func(*process, string) locks.Locker {
	return func(p *process, name string) locks.Locker { return s.Holder(p.clients(), name) }
}

// jitteredRetry retries every 100 ms. The first pause is shorter and random: here, all processes begin to wait when the
// lock changes its holder, so they would always retry at the same time.
type jitteredRetry struct{ started bool }

func (r *jitteredRetry) NextBackoff() time.Duration {
	if r.started {
		return 100 * time.Millisecond
	}
	r.started = true
	return 1 + rand.N(100*time.Millisecond)
}

// process has its own connections to the servers, whose traffic is counted.
type process struct {
	wire   *wire
	addrs  []string
	redis  []redis.UniversalClient
	locker *peers.Rueidislock
}

// clients returns one client for each server, with the default options of go-redis.
func (p *process) clients() []redis.UniversalClient {
	if p.redis == nil {
		for _, addr := range p.addrs {
			p.redis = append(p.redis, redis.NewClient(&redis.Options{Addr: addr, Dialer: p.wire.dial}))
		}
	}
	return p.redis
}

func (p *process) rueidis() *peers.Rueidislock {
	if p.locker == nil {
		p.locker = peers.NewRueidislock(rueidis.ClientOption{
			InitAddress: p.addrs[:1],
			DialCtxFn: func(ctx context.Context, addr string, _ *net.Dialer, _ *tls.Config) (net.Conn, error) {
				return p.wire.dial(ctx, "tcp", addr)
			},
		}, "")
	}
	return p.locker
}

func (p *process) end() {
	for _, client := range p.redis {
		_ = client.Close()
	}
	if p.locker != nil {
		p.locker.Close()
	}
}

// raw is the floor: SET with NX and EX, and a script that compares and deletes.
type raw struct {
	client redis.UniversalClient
	key    string
}

var compareAndDelete = redis.NewScript(`if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0`)

var rawToken = cryptorand.Text()

func (r *raw) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return r.client.SetNX(ctx, r.key, rawToken, ttl).Result()
}

func (r *raw) Unlock(ctx context.Context) error {
	return compareAndDelete.Run(ctx, r.client, []string{r.key}, rawToken).Err()
}

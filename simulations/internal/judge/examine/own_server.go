package examine

import (
	"errors"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/redisserver"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// startServer starts an empty redis-server that ends with the session. If it can't, it records why and returns nil, and
// doesn't try again.
func (p *program) startServer() *realredis.Redis {
	if p.serverErr != nil {
		return nil
	}
	server, err := redisserver.StartForRaces()
	if err != nil {
		p.serverErr = err
		return nil
	}
	p.t.Cleanup(server.Close)
	return &realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
}

// hasServer reports whether races can run in real time. Without REDIS_URL, it starts a server to find out.
func (p *program) hasServer() bool { return p.UsesRedisURL() || p.startServer() != nil }

// serverForTrial returns an empty server, or nil if a trial should use the embedded Redis. If the simulation has failed,
// the embedded Redis may be the reason, so a redis-server is better then.
func (p *program) serverForTrial() *realredis.Redis {
	if p.RealTime == "" {
		return nil
	}
	return p.startServer()
}

// withRedis calls f with an empty server for a trial run in real time.
func (p *program) withRedis(f func(connect func() redis.UniversalClient)) {
	if server := p.serverForTrial(); server != nil {
		f(server.Connect) // the clients end with the process
		return
	}
	locks.WithRedis(f)
}

// expiringRedis returns an empty server for a trial that watches a key's TTL. TTLs don't count down in miniredis, so the
// trial must keep calling passTime, which reduces them by the time since the previous call.
func (p *program) expiringRedis() (connect func() redis.UniversalClient, passTime func()) {
	if server := p.serverForTrial(); server != nil {
		return server.Connect, func() {}
	}
	server := miniredis.RunT(p.t)
	addr := server.Addr()
	connect = func() redis.UniversalClient { return redis.NewClient(&redis.Options{Addr: addr}) }
	var previous time.Time
	return connect, func() {
		now := time.Now()
		if !previous.IsZero() {
			server.FastForward(now.Sub(previous))
		}
		previous = now
	}
}

// serverIsFaulty reports whether redis-server is installed, but has failed to start or is too old.
func (p *program) serverIsFaulty() bool {
	return p.serverErr != nil && !errors.Is(p.serverErr, redisserver.ErrMissing)
}

// needsWorkingServer returns the reason for a race in real time whose server is faulty.
func (p *program) needsWorkingServer() string {
	return i18n.Sprintf("races in real time need a server, but %s. Put a working redis-server 7.0 or later first in your PATH, or set REDIS_URL", p.serverErr)
}

// needsServer returns the reason for a race in real time that has no server.
func (p *program) needsServer() string {
	if p.RealTime != "" {
		return i18n.Sprintf("%s, so its races run in real time, which needs a server: install redis-server or set REDIS_URL", p.RealTime)
	}
	return i18n.Text("a program waits or reports a loss in real time, which needs a server: install redis-server or set REDIS_URL")
}

package peers

import (
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// column is a library with its settings. "default" means those in the library's README, and "tuned" those that a
// careful user would choose.
type column struct {
	locks.Subject
	needsServer bool     // it uses client tracking, which only a real server has
	program     *program // nil: the library is written in Go
	heading     string   // its name in several lines, which "|" separates
}

// inRealTime reports whether the race runs on a real server.
func (c column) inRealTime(race world.Scenario) bool {
	return c.needsServer || c.program != nil && c.program.inRealTime(race)
}

// columns returns the libraries in Go.
func columns() []column {
	return []column{
		{heading: i18n.Mark("redis-|lock|default"), Subject: locks.Subject{Name: i18n.Mark("redislock default"), New: func(c redis.UniversalClient, n string) locks.Locker { return NewRedislock(c, n) }}},
		{heading: i18n.Mark("redis-|lock|tuned"), Subject: locks.Subject{Name: i18n.Mark("redislock tuned"), New: func(c redis.UniversalClient, n string) locks.Locker { return NewCarefulRedislock(c, n) }}},
		{heading: i18n.Mark("redsync|default"), Subject: locks.Subject{Name: i18n.Mark("redsync default"), NewOn: func(c []redis.UniversalClient, n string) locks.Locker { return NewRedsync(crashablePools(c), n) }}},
		{heading: i18n.Mark("redsync|tuned"), Subject: locks.Subject{Name: i18n.Mark("redsync tuned"), NewOn: func(c []redis.UniversalClient, n string) locks.Locker { return NewCarefulRedsync(crashablePools(c), n) }}},
		{heading: i18n.Mark("redsync|on 3|servers"), Subject: locks.Subject{Name: i18n.Mark("redsync on 3 servers"), Nodes: 3, NewOn: func(c []redis.UniversalClient, n string) locks.Locker { return NewCarefulRedsync(crashablePools(c), n) }}},
		{heading: i18n.Mark("rueidis-|lock|without|tracking"), Subject: locks.Subject{Name: i18n.Mark("rueidislock without tracking"), Key: rueidislockKey, New: func(c redis.UniversalClient, n string) locks.Locker {
			lock := NewRueidislock(rueidis.ClientOption{DisableCache: true}, n)
			lock.Options.ClientBuilder = bridgeWithoutTracking(c)
			return lock
		}}},
		{heading: i18n.Mark("rueidis-|lock|with|tracking"), Subject: locks.Subject{Name: i18n.Mark("rueidislock with tracking"), Key: rueidislockKey}, needsServer: true},
	}
}

func namesOf(columns []column) (names []string) {
	for _, c := range columns {
		names = append(names, c.Name)
	}
	return names
}

func headingsOf(columns []column) (headings []string) {
	for _, c := range columns {
		headings = append(headings, c.heading)
	}
	return headings
}

func key(name string) string { return "lock:{" + name + "}" }

func rueidislockKey(name string) string { return "rueidislock:0:{" + name + "}" }

// run runs a race on the library, in the simulation or on a real server.
func (c column) run(t *testing.T, race world.Scenario) verdict.Report {
	t.Helper()
	if c.program != nil {
		return untilBroken(c.runs(race), func() verdict.Report { return c.program.run(t, race) })
	}
	if c.needsServer {
		return untilBroken(c.runs(race), func() verdict.Report { return c.runOnServer(t, race) })
	}
	if original := c.Subject; race.Name == "partition" {
		c.NewOn = func(clients []redis.UniversalClient, name string) locks.Locker {
			return waitForSlowReplies(original.Holder(clients, name))
		}
	}
	return simulations.Play(t, race, c.Subject)
}

// runs returns how often a race runs at most. That is more than once if its verdict depends on timing.
func (c column) runs(race world.Scenario) int {
	switch {
	case c.needsServer && race.Name == "failover": // the holder may reconnect before the other process acquires the lock
		return 50
	case c.program != nil && race.Name == "wait-budget": // on a busy machine, the last attempt may miss the release
		return 5
	}
	return 1
}

// untilBroken repeats a run while it holds, up to a limit: a race that breaks in some run is broken.
func untilBroken(limit int, run func() verdict.Report) verdict.Report {
	for n := 1; ; n++ {
		report := run()
		if report.Verdict == verdict.Broken && limit > 1 {
			report.Tries = n
		}
		if report.Verdict != verdict.Holds || n == limit {
			return report
		}
	}
}

// playInTime runs a race in real time. If the machine is too slow for that, t is skipped.
func playInTime(t *testing.T, race world.Scenario, subject locks.Subject, lease time.Duration, server realredis.Redis) verdict.Report {
	t.Helper()
	report, err := realredis.Play(t, race, subject, lease, server)
	if errors.Is(err, realredis.ErrSlow) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// waitForSlowReplies lets rueidislock wait three seconds for a reply instead of 20 ms. The network of the race
// partition is slower than that, and a busy machine can be as well.
func waitForSlowReplies(lock locks.Locker) locks.Locker {
	if r, ok := lock.(*Rueidislock); ok {
		r.Options.TryNextAfter = 3 * time.Second
	}
	return lock
}

package peers

import (
	_ "embed"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// column is a library with its settings. "default" means those in the library's README. The other columns have those of
// snippets.go, and "without tracking" adds DisableCache.
type column struct {
	locks.Subject
	needsServer bool     // it uses client tracking, which only a real server has
	renews      bool     // it is written in Go, and renews the lease by itself
	program     *program // nil: the library is written in Go
	heading     string   // its name in several lines, which "|" separates
}

// inRealTime reports whether the race runs on a real server.
func (c column) inRealTime(race world.Scenario) bool {
	programNeedsServer := c.program != nil && c.program.inRealTime(race)
	return c.needsServer || programNeedsServer
}

// renewsLease reports whether the library renews the lease without a call by the holder.
func (c column) renewsLease() bool {
	programRenews := c.program != nil && c.program.renews
	return c.renews || programRenews
}

// columns returns the libraries in Go.
func columns() []column {
	return []column{
		{heading: i18n.Mark("redis-|lock|default"), Subject: locks.Subject{Name: i18n.Mark("redislock default"), New: func(c redis.UniversalClient, n string) locks.Locker { return NewRedislock(c, n) }}},
		{heading: "redis-|lock", Subject: redislockSnippet()},
		{heading: i18n.Mark("redsync|default"), Subject: locks.Subject{Name: i18n.Mark("redsync default"), NewOn: func(c []redis.UniversalClient, n string) locks.Locker { return NewRedsync(crashablePools(c), n) }}},
		{heading: i18n.Mark("redsync|on 1|server"), Subject: redsyncSnippet(i18n.Mark("redsync on 1 server"), 1)},
		{heading: i18n.Mark("redsync|on 3|servers"), Subject: redsyncSnippet(i18n.Mark("redsync on 3 servers"), 3)},
		{heading: i18n.Mark("rueidis-|lock|without|tracking"), Subject: rueidislockSnippet(), renews: true},
		{heading: i18n.Mark("rueidis-|lock|with|tracking"), Subject: locks.Subject{Name: i18n.Mark("rueidislock with tracking"), Key: rueidislockKey}, needsServer: true, renews: true},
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

//go:embed go.mod
var goMod string

// Version returns the version of a Go module that this module requires.
func Version(module string) string {
	_, after, _ := strings.Cut(goMod, "\t"+module+" ")
	version, _, _ := strings.Cut(after, "\n")
	return version
}

// Versions returns the Go libraries and go-redis, each with its version: "bsm/redislock v0.10.0".
func Versions() []string {
	var list []string
	for _, name := range []string{"bsm/redislock", "go-redsync/redsync/v4", "redis/go-redis/v9", "redis/rueidis"} {
		list = append(list, name+" "+Version("github.com/"+name))
	}
	return list
}

// library is a library with the version that make peers runs.
type library struct{ name, url, language, version, client string }

func libraries() []library {
	goRedis := "go-redis " + Version("github.com/redis/go-redis/v9")
	rueidis := Version("github.com/redis/rueidis")
	return []library{
		{"redislock", "https://github.com/bsm/redislock", "Go", Version("github.com/bsm/redislock"), goRedis},
		{"redsync", "https://github.com/go-redsync/redsync", "Go", Version("github.com/go-redsync/redsync/v4"), goRedis},
		{"rueidislock", "https://github.com/redis/rueidis/tree/main/rueidislock", "Go", rueidis, "rueidis " + rueidis},
		{"Redisson", "https://github.com/redisson/redisson", "Java", redissonVersion, "Redisson"},
		{"redis-py", "https://github.com/redis/redis-py", "Python", redisPyVersion, "redis-py"},
		{"redlock", "https://github.com/mike-marcacci/node-redlock", "Node.js", redlockVersion, "ioredis " + ioredisVersion},
	}
}

// libraryTable returns the versions. In a document, the names are links.
func libraryTable(links bool) Table {
	table := Table{Names: []string{i18n.Mark("library"), i18n.Mark("version"), i18n.Mark("language"), i18n.Mark("Redis client")}, Headings: []string{i18n.Mark("version"), i18n.Mark("language"), i18n.Mark("Redis client")}}
	for _, l := range libraries() {
		name := l.name
		if links {
			name = fmt.Sprintf("[%s](%s)", l.name, l.url)
		}
		table.Rows = append(table.Rows, []string{name, l.version, l.language, l.client})
	}
	return table
}

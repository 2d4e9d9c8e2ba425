package peers

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/external"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/maven"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// program is a library in another language, with an adapter for package external.
type program struct {
	language *language
	command  string
	renews   bool // it has a watchdog, whose clock cannot be simulated

	running *external.Program
	races   *simulations.Runner
	lease   time.Duration // of the last race in real time, if the program renews it
}

// redissonLease is long enough for a slow machine, and short enough that no pause is longer than the client's timeout.
const redissonLease = 2 * time.Second

func redisson(class string, renews bool) *program {
	command := commands.Java("adapters."+class, maven.Adapters.ClassPath("../.."))
	return &program{language: java, command: command, renews: renews}
}

// programColumns returns the libraries in other languages.
func programColumns() []column {
	pythonPath := "PYTHONPATH=../../.build/python "
	nodePath := "NODE_PATH=../../.build/node-" + redlockVersion + "/node_modules "
	return []column{
		named(i18n.Mark("RLock with lease"), i18n.Mark("RLock|with|lease"), redisson("RedissonLock", false)),
		named(i18n.Mark("RLock with watchdog"), i18n.Mark("RLock|with|watchdog"), redisson("RedissonWatchdogLock", true)),
		named(i18n.Mark("RFencedLock with lease"), i18n.Mark("RFenced-|Lock with|lease"), redisson("RedissonFencedLock", false)),
		named(i18n.Mark("RFencedLock with watchdog"), i18n.Mark("RFenced-|Lock with|watchdog"), redisson("RedissonFencedWatchdogLock", true)),
		named("redis-py", "redis-py", &program{language: python, command: pythonPath + "python3 adapters/redis-py/adapter.py"}),
		named("redlock", "redlock", &program{language: node, command: nodePath + "node adapters/redlock/adapter.cjs"}),
	}
}

func named(name, heading string, p *program) column {
	c := column{program: p, heading: heading}
	c.Name = name
	return c
}

// start starts the program, unless it runs already. It ends with owner. If its language is not installed, t is skipped,
// or fails if REQUIRE_LANGUAGES is set.
func (p *program) start(t, owner *testing.T) {
	if err := p.language.prepare(); err != nil {
		if os.Getenv("REQUIRE_LANGUAGES") != "" {
			t.Fatal("REQUIRE_LANGUAGES is set, but ", err)
		}
		t.Skip(err)
	}
	if p.running == nil {
		p.running = external.New(p.command, ".")
		p.races = simulations.NewRunner(p.running.Subject())
		owner.Cleanup(p.running.Close)
	}
}

// inRealTime reports whether the race needs a real server: the simulated clock does not advance while a program sleeps.
func (p *program) inRealTime(race world.Scenario) bool {
	return race.Waits || p.renews && race.Name != "resent" // which takes no simulated time
}

func (p *program) run(t *testing.T, race world.Scenario) verdict.Report {
	if !p.inRealTime(race) {
		return shorten(p.races.Play(t, race))
	}
	lease, server := startServer(t, race)
	if p.language == java && !race.OwnServers && (!race.Waits || race.Name == "holder-crash") { // which lasts longer than its lease
		lease = redissonLease
	}
	subject := p.running.RealTime()
	if p.renews && lease != p.lease {
		p.lease = lease
		prepareLease(t.Context(), subject, lease, server.Connect())
	}
	for attempt := 1; ; attempt++ {
		report := playInTime(t, race, subject, lease, server)
		// A free lock must reach a waiter within half a second. On a busy machine, the program may be slower than that.
		tooLate := report.Violation.Invariant == judge.BoundedWait && (race.Name == "handoff" || race.Name == "holder-crash")
		if !tooLate || attempt == 3 {
			return shorten(report)
		}
	}
}

// prepareLease lets each process use a lock once, before the race: the lease is a setting of Redisson's client, which then
// connects again. On a slow machine, this may fail with a timeout, and the next call succeeds.
func prepareLease(ctx context.Context, subject locks.Subject, lease time.Duration, client redis.UniversalClient) {
	defer client.Close()
	for number := range 3 {
		lock := subject.As(number).New(client, "prepared")
		_, _ = lock.TryLock(ctx, lease)
		_ = lock.Unlock(ctx)
	}
}

// shorten shortens the errors in the trace: those of Redisson contain the whole command.
func shorten(report verdict.Report) verdict.Report {
	for i, event := range report.Trace {
		report.Trace[i].Error, _, _ = strings.Cut(event.Error, ". ")
	}
	return report
}

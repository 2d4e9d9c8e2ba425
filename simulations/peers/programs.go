package peers

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/maven"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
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
	needsRenewals := p.renews && race.Name != "resent" // which takes no simulated time
	return race.Waits || needsRenewals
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
		tooLate := report.Violation.Invariant == oracle.BoundedWait && (race.Name == "handoff" || race.Name == "holder-crash")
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

// language installs the libraries of another language into the folder .build.
type language struct {
	needs     string   // what must be installed already
	programs  []string // the same, as names of programs
	folder    string   // in which install runs
	install   []string // a command
	installed string   // a file that the command writes. It is up to date if it is newer than the files of the folder

	build func() error // if it is not nil, it replaces needs, programs and install

	once sync.Once
	err  error // why the libraries cannot be used
}

// The versions of the libraries.
const (
	redissonVersion = "3.50.0" // as in simulations/adapters/java/pom.xml
	redisPyVersion  = "8.2.1"
	redlockVersion  = "4.2.0"
	ioredisVersion  = "6.2.0"
)

var (
	java   = &language{build: func() error { return maven.Adapters.Build("../..") }}
	python = &language{
		needs: i18n.Mark("Python 3 with pip"), programs: []string{"python3"}, folder: "adapters/redis-py",
		install:   []string{"python3", "-m", "pip", "install", "-q", "--target", "../../../../.build/python", "redis==" + redisPyVersion},
		installed: "../../.build/python/redis-" + redisPyVersion + ".dist-info/METADATA",
	}
	node = &language{
		needs: i18n.Mark("Node.js with npm"), programs: []string{"node", "npm"}, folder: "adapters/redlock",
		install: []string{"npm", "install", "--silent", "--no-save", "--prefix", "../../../../.build/node-" + redlockVersion,
			"redlock@" + redlockVersion, "ioredis@" + ioredisVersion},
		installed: "../../.build/node-" + redlockVersion + "/node_modules/redlock/package.json",
	}
)

// prepare installs the libraries, unless that has been done.
func (l *language) prepare() error {
	l.once.Do(func() {
		if l.build != nil {
			l.err = l.build()
			return
		}
		for _, program := range l.programs {
			if _, err := exec.LookPath(program); err != nil {
				l.err = i18n.Errorf("this needs %s", i18n.Lookup(l.needs))
				return
			}
		}
		if l.upToDate() {
			return
		}
		command := exec.Command(l.install[0], l.install[1:]...)
		command.Dir = l.folder
		if output, err := command.CombinedOutput(); err != nil {
			lines := strings.Split(strings.TrimSpace(string(output)), "\n")
			l.err = i18n.Errorf("%s failed: %s", strings.Join(l.install[:3], " "), lines[len(lines)-1])
		}
	})
	return l.err
}

func (l *language) upToDate() bool {
	installed, err := os.Stat(l.installed)
	if err != nil {
		return false
	}
	newer := errors.New("a file is newer")
	return filepath.WalkDir(l.folder, func(_ string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if file, err := entry.Info(); err != nil || file.ModTime().After(installed.ModTime()) {
			return errors.Join(err, newer)
		}
		return nil
	}) == nil
}

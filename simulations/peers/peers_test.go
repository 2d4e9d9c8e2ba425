package peers

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// The saved verdicts are the current ones; a race may have none yet.
func TestVerdicts(t *testing.T) {
	testlevel.Long(t)
	all, saved := slices.Concat(columns(), programColumns()), readSaved(t, root)
	results := runAll(t, all, halfOfRedisson)
	for i, c := range all {
		lock := saved.Find(c.Name)
		for _, race := range simulations.Scenarios() {
			r, want := results[race.Name][i], lock.Races[race.Name]
			if r.race == "" || want == "" {
				continue // not run, because of the level or because something is not installed; or not saved
			}
			if c.needsServer && race.Name == "failover" && r.report.Verdict == verdict.Holds {
				continue // runs that hold do not disprove one that broke
			}
			if r.report.Verdict != want && c.inRealTime(race) {
				r.report = c.run(t, race) // the machine is less busy now
			}
			require.Equal(t, want, r.report.Verdict, "%s on %s\n%s", race.Name, c.Name, r.report)
		}
		if r := results[exploration][i]; r.race != "" && lock.Explored != "" {
			require.Equal(t, lock.Explored, r.report.Verdict, "%s\n%s", c.Name, r.report)
			require.Equal(t, lock.Schedules, r.report.Schedules, c.Name)
		}
	}
}

// halfOfRedisson selects each race for only one of RLock and RFencedLock, which share most of their code, and take long.
// The README quotes RLock with its watchdog, so that one gets the races of its table.
func halfOfRedisson(c column, race string) bool {
	if c.program == nil || c.program.language != java {
		return true
	}
	if slices.Contains([]string{"crash-before-expire", "misdelete", "gc-pause", "overrun", "lost-reply"}, race) {
		return !strings.HasPrefix(c.Name, "RFencedLock")
	}
	number := slices.IndexFunc(simulations.Scenarios(), func(s world.Scenario) bool { return s.Name == race })
	return strings.HasPrefix(c.Name, "RFencedLock") == (number%2 == 0)
}

// The table of features agrees with the races, where a race can show a feature.
func TestFeatures(t *testing.T) {
	hasFeature := map[string]func(race func(string) verdict.Verdict) bool{
		"wait":            func(race func(string) verdict.Verdict) bool { return race("handoff") != verdict.NotOffered },
		"time limit":      func(race func(string) verdict.Verdict) bool { return race("wait-budget") == verdict.Holds },
		"reports loss":    func(race func(string) verdict.Verdict) bool { return race("partition") == verdict.Holds },
		"fencing token":   func(race func(string) verdict.Verdict) bool { return race("stop-the-world") == verdict.Holds },
		"several servers": func(race func(string) verdict.Verdict) bool { return race("failover") == verdict.Holds },
		"lost reply":      func(race func(string) verdict.Verdict) bool { return race("lost-reply") == verdict.Holds },
	}
	for feature, shown := range hasFeature {
		documented := goFeatures.of(feature)
		for i, lock := range beyond.Columns() {
			cell := func(race string) verdict.Verdict { return simulations.Expected(race, lock.Name) }
			require.Equal(t, shown(cell), documented[i] == "yes", "%s: %s", lock.Name, feature)
		}
		for i, name := range []string{"redislock", "redsync on 3 servers", "rueidislock without tracking"} {
			cell := func(race string) verdict.Verdict {
				scenario, err := simulations.FindScenario(race, simulations.Scenarios())
				require.NoError(t, err)
				return find(t, name).run(t, scenario).Verdict
			}
			require.Equal(t, shown(cell), documented[len(beyond.Columns())+i] == "yes", "%s: %s", name, feature)
		}
		if feature == "several servers" { // the programs use one server
			continue
		}
		saved := readSaved(t, root)
		for i, lock := range programColumns() {
			cell := func(race string) verdict.Verdict { return saved.Find(lock.Name).Races[race] }
			require.Equal(t, shown(cell), programFeatures.of(feature)[i] == "yes", "%s: %s", lock.Name, feature)
		}
	}
	for _, f := range []features{goFeatures, programFeatures} {
		for _, row := range f.rows {
			require.Len(t, strings.Fields(row.locks), len(f.headings), row.name)
		}
	}
}

func find(t *testing.T, name string) column {
	i := slices.IndexFunc(columns(), func(c column) bool { return c.Name == name })
	require.NotEqual(t, -1, i, name)
	return columns()[i]
}

// These are features of the calls of a library, which the functions of snippets.go hide.
func TestCancelAndDoubleRelease(t *testing.T) {
	doubleRelease, cancels := goFeatures.of("double release"), goFeatures.of("cancel")
	rueidislock := locks.Subject{Name: "rueidislock", New: func(client redis.UniversalClient, name string) locks.Locker {
		lock := NewRueidislock(rueidis.ClientOption{DisableCache: true}, name)
		lock.Options.ClientBuilder = bridgeWithoutTracking(client)
		return lock
	}}
	for i, subject := range append(beyond.Columns(), find(t, "redislock default").Subject, find(t, "redsync default").Subject, rueidislock) {
		if subject.Nodes > 1 { // quorum has its own test
			continue
		}
		t.Run(subject.Name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				client := connect()
				wire := contract.NewWire(t, client)
				lock := subject.Holder([]redis.UniversalClient{client}, "order")
				require.True(t, contract.Takes(t, lock, 10*time.Second))
				require.NoError(t, lock.Unlock(t.Context()))
				require.Equal(t, doubleRelease[i] == "yes", lock.Unlock(t.Context()) != nil, "double release")

				ctx, cancel := context.WithCancel(t.Context())
				stop, since := wire.HoldReply(), time.Now()
				time.AfterFunc(time.Second, cancel)
				time.AfterFunc(2*time.Second, stop.Go)
				_, err := lock.TryLock(ctx, 10*time.Second)
				immediate := err != nil && time.Since(since) <= time.Second
				time.Sleep(3 * time.Second)
				none := client.Exists(context.Background(), "lock:{order}", "rueidislock:0:{order}").Val() == 0
				require.Equal(t, cancels[i] == "yes", immediate && none, "cancel")
			})
		})
	}
}

// findings and limitations refer to lines in the code of the libraries. These lines still have the expected content.
func TestReferencedLines(t *testing.T) {
	for _, reference := range []struct {
		module, file string
		line         int
		content      string
	}{
		{"github.com/bsm/redislock", "obtain.lua", 18, "getrange"},
		{"github.com/bsm/redislock", "redislock.go", 74, `if token == ""`},
		{"github.com/bsm/redislock", "redislock.go", 291, "do not retry"},
		{"github.com/bsm/redislock", "redislock.go", 299, "Token string"},
		{"github.com/go-redsync/redsync/v4", "redsync.go", 75, "number of times"},
		{"github.com/go-redsync/redsync/v4", "mutex.go", 49, "validity"},
		{"github.com/go-redsync/redsync/v4", "mutex.go", 116, "n >= m.quorum"},
		{"github.com/go-redsync/redsync/v4", "mutex.go", 125, "m.release"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 260, "ctx.Deadline()"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 183, "deadline"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 215, "messages == nil"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 293, "delkey"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 296, "cancel()"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 359, "<-done"},
		{"github.com/redis/rueidis", "rueidislock/lock.go", 401, "m.timeout"},
	} {
		dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", reference.module).Output()
		require.NoError(t, err)
		text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), reference.file))
		require.NoError(t, err)
		require.Contains(t, strings.Split(string(text), "\n")[reference.line-1], reference.content, "%s:%d", reference.file, reference.line)
	}
}

// The output fits into a terminal of 80 columns, except for URLs.
func TestOutputFitsIntoATerminal(t *testing.T) {
	defer i18n.Use("")
	for _, language := range []string{"", "zh"} {
		i18n.Use(language)
		for _, g := range groups() {
			for _, v := range []verdict.Verdict{"", verdict.Holds, verdict.Broken} {
				for line := range strings.Lines(g.describe(sameResults(g.columns, v))) {
					require.True(t, drawing.Width(strings.TrimSuffix(line, "\n")) <= 80 || strings.Contains(line, "https://"), line)
				}
			}
		}
	}
}

// These tests show what simulations/docs/choosing-a-lock.md says about the libraries, and no race does.

// redislock compares only the token, so two processes with the same one hold the lock at the same time.
func TestRedislockWithTheSameToken(t *testing.T) {
	server := miniredis.RunT(t)
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()
	for token, want := range map[string]error{"the same": nil, "": redislock.ErrNotObtained} { // "": a random one
		options := &redislock.Options{Token: token}
		_, err := redislock.Obtain(t.Context(), client, "order"+token, time.Minute, options)
		require.NoError(t, err)
		_, err = redislock.Obtain(t.Context(), client, "order"+token, time.Minute, options)
		t.Logf("token %q: the second process gets: %v", token, err)
		require.True(t, errors.Is(err, want), "%v", err)
	}
}

// rueidislock sends the end of the lease as a time of its own clock, and renews after half of the lease. If the clock of
// the server is ahead by more than that, the lease ends there before the renewal, and two processes hold the lock.
func TestRueidislockOnAServerWithAnotherTime(t *testing.T) {
	const lease = 10 * time.Minute
	for ahead, both := range map[time.Duration]bool{lease/2 - time.Minute: false, lease/2 + time.Minute: true} {
		server := miniredis.RunT(t)
		server.SetTime(time.Now().Add(ahead))
		connect := func() *Rueidislock {
			lock := NewRueidislock(rueidis.ClientOption{InitAddress: []string{server.Addr()}, DisableCache: true}, "order")
			t.Cleanup(lock.Close)
			return lock
		}
		a, b := connect(), connect()
		require.True(t, contract.Takes(t, a, lease))
		server.FastForward(lease / 2)
		taken := contract.Takes(t, b, lease)
		t.Logf("the clock of the server is ahead by %s, and the lease is %s: both hold the lock: %t", ahead, lease, taken)
		require.Equal(t, both, taken)
		require.NoError(t, a.Context().Err())
	}
}

// Obtain reports the end of a wait as ErrNotObtained too, which TryLock takes for a busy lock.
func TestCarefulRedislockReportsTheEndOfItsWait(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		require.True(t, contract.Takes(t, NewCarefulRedislock(connect(), "order"), time.Minute))
		ctx, cancel := context.WithTimeout(t.Context(), 950*time.Millisecond)
		defer cancel()
		require.ErrorIs(t, NewCarefulRedislock(connect(), "order").Lock(ctx, time.Minute), context.DeadlineExceeded)
	})
}

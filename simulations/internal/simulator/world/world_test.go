package world_test

import (
	"cmp"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/internal/ui/drawing"
)

const ttl = 10 * time.Second

// play runs a scenario with the lock of a stage.
func play(t *testing.T, stage int, about oracle.Invariant, scenario func(*world.World)) verdict.Report {
	return simulations.Play(t, world.Scenario{Name: t.Name(), About: about, Story: scenario}, simulations.Stages()[stage-1])
}

func TestFaultsOfAProcess(t *testing.T) {
	whileInFlight := func(fault func(*world.Actor)) func(*world.World) {
		return func(w *world.World) {
			w.A.SlowDown(400 * time.Millisecond)
			w.A.TryLock(ttl)
			w.Advance(200 * time.Millisecond)
			fault(w.A)
			w.Advance(time.Second)
		}
	}
	for _, test := range []struct {
		what     string
		stage    int
		scenario func(*world.World)
		timeline string
	}{
		{"a lost request changes nothing in Redis", 3, func(w *world.World) {
			w.A.LoseRequest()
			w.A.TryLock(ttl)
			w.Advance(6 * time.Second)
			w.A.TryLock(ttl)
		}, `
0s SET NX PX 10s -> no reply -
5s TryLock: no reply -
6s SET NX PX 10s -> acquired A
6s | working A`},
		{"a slow network delays both ways", 3, func(w *world.World) {
			w.A.SlowDown(400 * time.Millisecond)
			w.A.TryLock(ttl)
			w.Advance(time.Second)
		}, `
0.4s SET NX PX 10s -> acquired A
0.8s | working A`},
		{"a reply that takes longer than the read timeout is lost", 3, func(w *world.World) {
			w.A.SlowDown(3 * time.Second)
			w.A.TryLock(ttl)
			w.Advance(6 * time.Second)
		}, `
3s SET NX PX 10s -> acquired A
3s : reply lost A
5s TryLock: no reply A`},
		{"a crashed process sends nothing more", 5, func(w *world.World) {
			w.A.TryLock(ttl)
			w.Advance(5 * time.Second)
			w.A.Kill()
			w.Advance(2 * ttl)
			w.A.Unlock()
		}, `
0s lock.lua -> acquired A
0s | working A
3.333s extend.lua -> renewed A
5s crashes A
13.333s - lease expires`},
		{"a request in flight arrives although its process crashes", 3, whileInFlight((*world.Actor).Kill), `
0.2s crashes -
0.4s SET NX PX 10s -> acquired A`},
		{"a request in flight arrives although its process is paused", 3, whileInFlight((*world.Actor).Stop), `
0.2s : paused -
0.4s SET NX PX 10s -> acquired A`},
	} {
		t.Run(test.what, func(t *testing.T) {
			var lines []string // with single spaces
			for line := range strings.Lines(drawing.Lanes(play(t, test.stage, oracle.NoOrphan, test.scenario).Trace)) {
				lines = append(lines, strings.Join(strings.Fields(line), " "))
			}
			require.Equal(t, test.timeline, "\n"+strings.Join(lines[1:], "\n"))
		})
	}
	t.Run("a process without the lock writes nothing", func(t *testing.T) {
		require.NotContains(t, play(t, 3, oracle.Fenced, func(w *world.World) {
			w.A.TryLock(ttl)
			w.B.TryLock(ttl)
			w.B.Write()
		}).String(), "write")
	})
	for stage, want := range map[int]string{2: ": paused before DEL", 3: ": paused before unlock.lua"} {
		t.Run("a pause comes before the command that it names"+want, func(t *testing.T) {
			require.Contains(t, play(t, stage, oracle.OwnerOnly, func(w *world.World) {
				w.A.TryLock(ttl)
				w.A.PauseBefore("del")
				w.A.Unlock()
				w.MustOwn(w.A)
			}).String(), want)
		})
	}
	t.Run("a process makes one call at a time", func(t *testing.T) {
		report := play(t, 4, oracle.BoundedWait, func(w *world.World) {
			w.A.TryLock(ttl)
			w.B.Lock(ttl, time.Second)
			w.B.TryLock(ttl)
			w.Advance(2 * time.Second)
		})
		require.Contains(t, report.String(), "(still in Lock)")
		require.Equal(t, verdict.Holds, report.Verdict)
	})
}

func TestOverwritingTheLockBreaksOwnerOnly(t *testing.T) {
	for _, test := range []struct {
		value string
		want  trace.ConflictKind
	}{
		{"", trace.KeyOverwritten},
		{"the same", trace.LeaseChanged}, // the value is the same
	} {
		thief := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
			err := l.Client.Set(ctx, l.Key, cmp.Or(test.value, l.Token), ttl).Err()
			return err == nil, err
		}}
		report := simulations.Play(t, world.Scenario{About: oracle.OwnerOnly, Story: func(w *world.World) {
			w.A.TryLock(ttl)
			w.Advance(time.Second)
			w.B.TryLock(ttl)
		}}, thief.Subject())
		require.Equal(t, verdict.Broken, report.Verdict)
		last := report.Trace[len(report.Trace)-1]
		require.Equal(t, "B", last.Actor)
		require.Equal(t, trace.Conflict{Kind: test.want, Process: "A"}, last.Conflict)
	}
}

// The replica that takes over has an older lock, and the oracle knows its owner.
func TestFailoverRestoresAnOldLock(t *testing.T) {
	report := play(t, 3, oracle.Exclusion, func(w *world.World) {
		w.A.TryLock(ttl)
		w.Advance(time.Second)
		w.Redis[0].Detach()
		w.A.Unlock()
		w.B.TryLock(ttl)
		w.Redis[0].Failover()
		w.MustOwn(w.A)
	})
	require.Equal(t, verdict.Holds, report.Verdict, "\n%s", report)
}

package drawing_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/picture"
)

// polling returns a lock that sends some commands before each attempt, ten times a second.
func polling(before ...func(ctx context.Context, l *toy.Locker)) toy.Locker {
	return toy.Locker{Wait: func(ctx context.Context, l *toy.Locker, ttl time.Duration) error {
		for ; ; time.Sleep(100 * time.Millisecond) {
			for _, command := range before {
				command(ctx, l)
			}
			if n, err := l.Attempt(ctx, ttl); n > 0 || err != nil {
				return err
			}
		}
	}}
}

// However many commands a waiter sends for each attempt, its timeline is short, and still says everything.
func TestRepeatedGroupsAreDrawnOnce(t *testing.T) {
	get := func(ctx context.Context, l *toy.Locker) { l.Client.Get(ctx, l.Key) }
	exists := func(ctx context.Context, l *toy.Locker) { l.Client.Exists(ctx, l.Key) }
	pttl := func(ctx context.Context, l *toy.Locker) { l.Client.PTTL(ctx, l.Key) }
	ttlInSeconds := func(ctx context.Context, l *toy.Locker) { l.Client.TTL(ctx, l.Key) }
	plainPTTL := func(ctx context.Context, l *toy.Locker) { l.Client.Do(ctx, "PTTL", l.Key) }
	script := func(text string) func(ctx context.Context, l *toy.Locker) {
		return func(ctx context.Context, l *toy.Locker) { l.Client.Eval(ctx, text, []string{l.Key}) }
	}
	subscribe := func(ctx context.Context, l *toy.Locker) {
		s := l.Client.Subscribe(ctx, l.Key)
		_, _ = s.Receive(ctx)
		_ = s.Close()
	}
	for name, test := range map[string]struct {
		lock   toy.Locker
		drawn  string // the repetitions
		second bool   // another process waits, too
	}{
		"one command":                  {polling(), "(79 times more)", false},
		"GET":                          {polling(get), "(last 2: 79 times more)", false},
		"PTTL":                         {polling(pttl), "(last 2: 79 times more)", false},
		"PTTL as an integer":           {polling(plainPTTL), "(last 2: 79 times more)", false},
		"TTL":                          {polling(ttlInSeconds), "(last 2: 79 times more)", false},
		"PTTL in a script":             {polling(script(`return redis.call('PTTL', KEYS[1])`)), "(last 2: 79 times more)", false},
		"TTL in a script":              {polling(script(`return redis.call('TTL', KEYS[1])`)), "(last 2: 79 times more)", false},
		"three commands":               {polling(get, pttl), "(last 3: 79 times more)", false},
		"four commands":                {polling(get, exists, pttl), "(last 4: 79 times more)", false},
		"a subscription":               {polling(subscribe), "(last 3: 79 times more)", false},
		"two waiters with one command": {polling(), "(last 2: 79 times more)", true},
		"two waiters with two":         {polling(get), "(last 4: 79 times more)", true},
		"equal commands in a group":    {polling(get, get), "(last 3: 79 times more)", false},
	} {
		t.Run(name, func(t *testing.T) {
			report := simulations.Play(t, world.Scenario{About: oracle.OwnerOnly, Story: func(w *world.World) {
				w.A.TryLock(10 * time.Second)
				w.B.Lock(10*time.Second, 20*time.Second)
				if test.second {
					w.C.Lock(10*time.Second, 20*time.Second)
				}
				w.Advance(8*time.Second - time.Millisecond)
				w.A.Unlock()
				w.Advance(time.Second)
			}}, test.lock.Subject())
			require.Contains(t, strings.Join(strings.Fields(report.String()), " "), test.drawn, "\n%s", report)
			require.Less(t, strings.Count(report.String(), "\n"), 25, "\n%s", report)

			steps := drawing.Steps(report.Trace)
			rows := picture.Of(report.Trace, false).Rows
			require.Len(t, rows, len(steps))
			var expanded, all []string
			for i, step := range steps {
				switch {
				case step.Repeated > 0:
					expanded = append(expanded, slices.Repeat(expanded[len(expanded)-1:], step.Repeated)...)
				case step.Group.Times > 0:
					require.Equal(t, test.second && step.Actor == "", len(rows[i].Marks) == 1, "only a process has an arrow")
					expanded = append(expanded, slices.Repeat(expanded[len(expanded)-step.Group.Steps:], step.Group.Times)...)
				default:
					expanded = append(expanded, step.Actor+step.Action)
				}
			}
			for _, e := range report.Trace {
				all = append(all, e.Actor+drawing.Action(e))
			}
			require.Equal(t, all, expanded)
		})
	}
}

func TestOnlyAProcessThatWasHeldUpIsDrawnAsPaused(t *testing.T) {
	standing := []trace.Doing{trace.Standing}
	notTold := trace.Conflict{Kind: trace.LossNotReported, Process: "A"}
	for name, c := range map[string]struct {
		before trace.Kind
		end    trace.Event
		want   trace.Doing
	}{
		"a waiter that slept":          {trace.Subscribed, trace.Event{Kind: trace.StillFree}, trace.Nothing},
		"a paused waiter":              {trace.Stopped, trace.Event{Kind: trace.StillFree}, trace.Standing},
		"a holder whose renewal hangs": {trace.Entered, trace.Event{Kind: trace.LeaseEnded, Conflict: notTold}, trace.Working},
		"a paused holder":              {trace.Entered, trace.Event{Kind: trace.LeaseEnded}, trace.Standing},
	} {
		c.end.Doing = standing
		run := trace.Trace{{Kind: c.before, Actor: "A", Doing: standing}, c.end}
		require.Equal(t, c.want, drawing.Steps(run)[1].DoingOf("A"), name)
		require.Equal(t, trace.Standing, drawing.RawSteps(run)[1].DoingOf("A"), "programs get the run as it was recorded")
	}

	// Redis can confirm a subscription, or run a late command, while its sender is paused.
	for during, want := range map[trace.Kind]trace.Doing{
		trace.Subscribed: trace.Standing, trace.ArrivedLate: trace.Standing, trace.WentOn: trace.Nothing,
	} {
		run := trace.Trace{{Kind: trace.Stopped, Actor: "A"}, {Kind: during, Actor: "A"}, {Kind: trace.StillFree, Doing: standing}}
		require.Equal(t, want, drawing.Steps(run)[2].DoingOf("A"), during)
	}
}

package workshop

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
)

const (
	unconfirmed = "A published its message before Redis had confirmed B's subscription"
	noFault     = "every interleaving of 2 processes, up to 1 expiry, no fault"

	// renewsWithDeadline watches the lease only between two renewals.
	renewsWithDeadline = `tick := time.Tick(ttl / 3)
	for {
		select {
		case <-w.ctx.Done():
			return
		case <-time.After(timeLeft(sent, ttl)):
			w.cancel(ErrLost)
			return
		case <-tick:
		}
		now := time.Now()
		ctx, cancel := context.WithTimeout(w.ctx, timeLeft(sent, ttl))
		n, err := extend.Run(ctx, l.client, []string{key(l.name)}, token, ttl.Milliseconds()).Int64()
		cancel()
		if err == nil && n == 0 {
			w.cancel(ErrLost)
		} else if err == nil {
			sent = now
		}
	}
`
)

// mistimed has wrong answers that fail only with unlucky timing. The list answers has more of them.
var mistimed = []answer{
	{
		exercise: 5, name: "a first lease that counts from its reply", breaks: "partition", released: true,
		edits:  append(slices.Clone(watchdog), edit{"time.AfterFunc(time.Until(sent.Add(valid)),", "time.AfterFunc(valid,"}),
		advice: "The lease that expired at 10.4s began when Redis ran A's command at 0.4s, not when the reply arrived at 0.8s.",
	},
	{
		exercise: 5, name: "a deadline for each renewal", breaks: noFault,
		edits: []edit{extendScript, {renewTodo, renewsWithDeadline}, reportsLoss},
		advice: "The row at 8.333s shows A giving up on a renewal that had hung since 3.333s. " +
			"Another renewal has no row, because it was still waiting for its reply when the lease expired at 10s. By default",
	},
	{
		exercise: 5, name: "a timer in the renewal's select", breaks: noFault,
		edits:  []edit{extendScript, {renewTodo, renewsWithDeadline}, reportsLoss, {"extend.Run(ctx,", "extend.Run(context.WithoutCancel(ctx),"}},
		advice: "can't be noticed while the renewal hangs. Use time.AfterFunc",
	},
	{
		exercise: 5, name: "a callback that only signals the select", breaks: noFault,
		edits: []edit{
			extendScript, {renewTodo, renewsWithDeadline}, reportsLoss,
			{"case <-time.After(timeLeft(sent, ttl)):", "case <-expired:"},
			{"time.Tick(ttl / 3)\n\tfor {", `time.Tick(ttl / 3)
				for {
					expired := make(chan struct{})
					time.AfterFunc(timeLeft(sent, ttl), func() { close(expired) })`},
		},
		advice: "cancel Context in the callback itself",
	},
	{
		exercise: 5, name: "a check after each renewal", breaks: "the rules of step 3",
		edits: []edit{
			extendScript, {renewTodo, renewsWithDeadline}, reportsLoss,
			{"\t\tcase <-time.After(timeLeft(sent, ttl)):\n\t\t\tw.cancel(ErrLost)\n\t\t\treturn\n", ""},
			{"if err == nil && n == 0 {", "if err == nil && n == 0 || timeLeft(sent, ttl) <= 0 {"},
		},
		story:  "before the lease expired at 6.666s, got a cancellation only at 6.667s, when the lease had already expired",
		advice: "a check after each renewal comes too late",
	},
}

func mistakeIn(run trace.Trace) string {
	return timingMistake(findings.Finding{Run: &verdict.Report{Trace: run}})
}

// requireSilence changes the run in each of these ways, after which its cause no longer applies.
func requireSilence(t *testing.T, run trace.Trace, changes map[string]func(trace.Trace)) {
	t.Helper()
	for name, change := range changes {
		changed := slices.Clone(run)
		change(changed)
		require.Empty(t, mistakeIn(changed), name)
	}
}

func TestMissedReleaseIsNamedOnlyIfTheRunShowsIt(t *testing.T) {
	subscribe := trace.Command{Name: "subscribe", Args: []string{"free"}}
	publish := trace.Command{Name: "publish", Args: []string{"free", ""}, Reply: trace.Reply{Text: "0"}}
	run := trace.Trace{
		{Kind: trace.Carried, Actor: "B", Owner: "A"},
		{Kind: trace.Carried, Actor: "A"},
		{Kind: trace.Published, Actor: "A", Command: publish},
		{Kind: trace.Subscribed, Actor: "B", Command: subscribe},
		{Kind: trace.Carried, Actor: "A"},
		{Kind: trace.StillFree, Conflict: trace.Conflict{Kind: trace.FreeTooLong}, Against: 2},
	}
	require.Contains(t, mistakeIn(run), unconfirmed)
	requireSilence(t, run, map[string]func(trace.Trace){
		"no message":            func(r trace.Trace) { r[2] = r[1] },
		"a message too early":   func(r trace.Trace) { r[0], r[2] = r[2], r[1] },
		"subscribed in time":    func(r trace.Trace) { r[0] = r[3]; r[3] = r[4] },
		"never confirmed":       func(r trace.Trace) { r[3].Command.Reply.Text = string(trace.Delayed) },
		"the message arrived":   func(r trace.Trace) { r[2].Command.Reply.Text = "1" },
		"the waiter went on":    func(r trace.Trace) { r[4].Actor = "B" },
		"the lease has expired": func(r trace.Trace) { r[1] = trace.Event{Kind: trace.LeaseEnded} },
		"another conflict":      func(r trace.Trace) { r[5].Conflict.Kind = trace.WaitTooLong },
	})
	for _, name := range []string{"pttl", "ttl"} {
		run[4] = trace.Event{Kind: trace.Carried, Actor: "B", Command: trace.Command{Name: name}}
		require.Contains(t, mistakeIn(run), unconfirmed, "%s is no attempt to acquire the lock", name)
	}
}

func TestDifferentChannelsAreNamedOnlyIfTheRunShowsThem(t *testing.T) {
	command := func(name string, args ...string) trace.Command { return trace.Command{Name: name, Args: args} }
	run := trace.Trace{
		{Kind: trace.Subscribed, Actor: "B", Command: command("subscribe", "free")},
		{Kind: trace.Carried, Actor: "A"},
		{Kind: trace.Published, Actor: "A", Command: command("publish", "released", "free")},
		{Kind: trace.StillFree, Conflict: trace.Conflict{Kind: trace.FreeTooLong}, Against: 2},
	}
	require.Contains(t, mistakeIn(run), "published to `\"released\"`, but the waiter subscribed to `\"free\"`")
	requireSilence(t, run, map[string]func(trace.Trace){
		"no subscription":     func(r trace.Trace) { r[0] = r[1] },
		"one of two channels": func(r trace.Trace) { r[0].Command = command("subscribe", "free", "released") },
		"one of two messages": func(r trace.Trace) { r[1].Command = command("publish", "free", "") },
		"a pattern":           func(r trace.Trace) { r[0].Command = command("psubscribe", "rel*") },
		"another conflict":    func(r trace.Trace) { r[3].Conflict.Kind = trace.WaitTooLong },
	})
}

func TestMissingPublishIsNamedOnlyIfTheRunShowsIt(t *testing.T) {
	publish := trace.Command{Name: "publish", Args: []string{"free", ""}}
	run := trace.Trace{
		{Kind: trace.Subscribed, Actor: "B", Command: trace.Command{Name: "subscribe", Args: []string{"free"}}},
		{Kind: trace.Carried, Actor: "B"},
		{Kind: trace.Carried, Actor: "A"},
		{Kind: trace.Carried, Actor: "A"},
		{Kind: trace.StillFree, Conflict: trace.Conflict{Kind: trace.FreeTooLong}, Against: 3},
	}
	require.Contains(t, mistakeIn(run), noPublish)
	requireSilence(t, run, map[string]func(trace.Trace){
		"the holder's subscription":   func(r trace.Trace) { r[0].Actor = "A" },
		"an unconfirmed subscription": func(r trace.Trace) { r[0].Command.Reply.Text = string(trace.Delayed) },
		"a late subscription":         func(r trace.Trace) { r[0], r[3] = r[3], r[0] },
		"a closed subscription":       func(r trace.Trace) { r[1].Kind = trace.Unsubscribed },
		"an expiry":                   func(r trace.Trace) { r[2] = trace.Event{Kind: trace.LeaseEnded} },
		"a crash":                     func(r trace.Trace) { r[3].Kind = trace.Crashed },
		"a paused holder":             func(r trace.Trace) { r[4].Doing = []trace.Doing{trace.Standing} },
		"a message in a script":       func(r trace.Trace) { r[3].Kind, r[3].Command = trace.Published, publish },
		"a message in a transaction":  func(r trace.Trace) { r[3].Command.Transaction = []trace.Command{publish} },
	})
}

func TestExpiryIsBlamedOnAZeroOnlyIfNothingRenewedTheLease(t *testing.T) {
	script := func(reply string, ends time.Duration) trace.Event {
		return trace.Event{Kind: trace.Carried, Actor: "A", Owner: "A", Doing: []trace.Doing{trace.Working}, Ends: ends,
			Command: trace.Command{Name: "eval", Reply: trace.Reply{Text: reply}}}
	}
	renewed, expired := script("1", time.Second), trace.Event{Kind: trace.LeaseEnded}
	require.True(t, expiredAfterZero(trace.Trace{renewed, script("0", time.Second), expired}))
	require.False(t, expiredAfterZero(trace.Trace{renewed, script("0", time.Second)}))
	require.False(t, expiredAfterZero(trace.Trace{renewed, script("0", time.Minute), expired}))
	require.False(t, expiredAfterZero(trace.Trace{renewed, script("0", time.Second), script("1", time.Minute), expired}))
}

func TestUnnoticedExpiryIsNamedOnlyIfTheRunShowsIt(t *testing.T) {
	const s = time.Second
	renewal := trace.Command{Name: "evalsha", Reply: trace.Reply{Error: true, Text: trace.NoReply}}
	run := trace.Trace{
		{Kind: trace.Carried, Actor: "A", Owner: "A", Ends: 10 * s},
		{Kind: trace.Entered, Actor: "A", Owner: "A", Ends: 10 * s},
		{At: 8 * s, Kind: trace.Lost, Actor: "A", Owner: "A", Ends: 10 * s, Command: renewal},
		{At: 10 * s, Kind: trace.LeaseEnded, Conflict: trace.Conflict{Kind: trace.LossNotReported, Process: "A"}},
	}
	require.Contains(t, mistakeIn(run), "The row at 8s shows A giving up on a renewal that had hung since 3s. "+
		"Nothing cancelled Context before the lease expired at 10s. By default")
	requireSilence(t, run, map[string]func(trace.Trace){
		"no renewal":          func(r trace.Trace) { r[2] = r[1] },
		"an immediate error":  func(r trace.Trace) { r[2].Command.Reply = trace.Reply{} },
		"a blocking command":  func(r trace.Trace) { r[2].Command.Name = "wait" },
		"another process":     func(r trace.Trace) { r[2].Actor = "B" },
		"a pause":             func(r trace.Trace) { r[1].Kind = trace.Stopped },
		"the key was deleted": func(r trace.Trace) { r[3].Kind = trace.Carried },
		"a later renewal went through": func(r trace.Trace) {
			r[1], r[2], r[3].At = r[2], trace.Event{At: 9 * s, Kind: trace.Carried, Actor: "A", Owner: "A", Ends: 19 * s}, 19*s
		},
	})
	run[3].Doing = []trace.Doing{trace.Standing}
	require.Contains(t, mistakeIn(run), "Another renewal has no row, because it was still waiting")
	run[1].Kind, run[2].Kind = trace.ReplyDelayed, trace.ReplyArrived
	require.Contains(t, mistakeIn(run), "command at 0s, not when the reply arrived at 8s")
}

func TestLateEntryShowsALateReply(t *testing.T) {
	const ms = time.Millisecond
	run := trace.Trace{
		{At: 400 * ms, Kind: trace.Carried, Actor: "A", Owner: "A", Ends: 10400 * ms},
		{At: 800 * ms, Kind: trace.Entered, Actor: "A", Owner: "A", Ends: 10400 * ms},
		{At: 10400 * ms, Kind: trace.LeaseEnded, Conflict: trace.Conflict{Kind: trace.LossNotReported, Process: "A"}},
	}
	require.Contains(t, mistakeIn(run), "command at 0.4s, not when the reply arrived at 0.8s")
	requireSilence(t, run, map[string]func(trace.Trace){
		"a prompt reply":   func(r trace.Trace) { r[1].At = r[0].At },
		"a second command": func(r trace.Trace) { r[1].Kind = trace.Carried },
		"a renewed lease":  func(r trace.Trace) { r[1].Kind, r[1].Ends, r[2].At = trace.Carried, 10800*ms, 10800*ms },
	})
}

func TestSkippedReleaseNeedsALockThatGaveUp(t *testing.T) {
	failed := func(process, call, err string) trace.Event {
		return trace.Event{Kind: trace.Failed, Actor: process, Call: call, Error: err}
	}
	advises := func(kind trace.ConflictKind, run ...trace.Event) bool {
		run = append(run, trace.Event{Actor: "C", Conflict: trace.Conflict{Kind: kind, Process: "A"}})
		return skippedRelease(findings.Finding{Run: &verdict.Report{Trace: run}}) != ""
	}
	gaveUp, entered := failed("A", "Lock", trace.GaveUp), trace.Event{Kind: trace.Entered, Actor: "A"}
	for _, kind := range trace.ConflictKinds() {
		require.Equal(t, kind == trace.NotReleased, advises(kind, gaveUp), kind)
	}
	for name, c := range map[string]struct {
		run     trace.Trace
		advised bool
	}{
		"an error of its own":               {trace.Trace{failed("A", "Lock", "timeout")}, true},
		"an earlier acquisition":            {trace.Trace{entered, gaveUp}, true},
		"an Unlock after giving up":         {trace.Trace{gaveUp, failed("A", "Unlock", "not held")}, true},
		"an Unlock that doesn't release":    {trace.Trace{entered, failed("A", "Unlock", trace.GaveUp)}, false},
		"an acquisition after giving up":    {trace.Trace{gaveUp, entered}, false},
		"another process that has given up": {trace.Trace{entered, failed("B", "Lock", trace.GaveUp)}, false},
		"a TryLock that fails":              {trace.Trace{failed("A", "TryLock", trace.GaveUp)}, false},
		"a lost reply":                      {trace.Trace{failed("A", "Lock", trace.NoReply)}, false},
	} {
		require.Equal(t, c.advised, advises(trace.NotReleased, c.run...), name)
	}
	require.NotEmpty(t, skippedRelease(findings.Finding{Cause: cause.LeftBehind}))
	require.Empty(t, skippedRelease(findings.Finding{Verdict: verdict.Broken, Cause: cause.StillHeld}))
}

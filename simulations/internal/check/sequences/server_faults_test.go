package sequences_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// loading is how a scriptedLock gets a script into Redis.
type loading int

const (
	fallsBack     loading = iota // to EVAL
	alwaysText                   // it never sends EVALSHA
	reloads                      // and tries again
	reloadsOnly                  // and returns the error
	loadsInNew                   // and never again, like the next two
	loadsAtUse                   // the first one
	textFirstTime                // with EVAL
	inPipeline                   // it loads the script once, and calls Script.Run in a pipeline
)

// scriptedLock uses a script for each of its operations. It is correct with its zero options.
type scriptedLock struct {
	acquire, release, renew loading
	renews, tells           bool
	acceptsError            string // the code of an error reply that TryLock takes for a success
	acceptsInLock           string // the same for Lock
	retries                 bool   // after an error reply
	keepsToken              bool   // until Unlock fails
	tokenFromTime           bool   // in seconds, after the id of the object
	lockDropsToken          bool   // so that Unlock leaves the key behind
	endsWhenReused          bool   // the Context of a second acquisition
	endsAtError             bool   // of a renewal

	client     redis.UniversalClient
	id         string
	key, token string
	sent       [3]bool
	alive      context.Context
	stop       context.CancelFunc
}

const (
	acquiring = iota
	releasing
	renewing
)

var scriptTexts = [3]string{
	`return redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) and 1 or 0`,
	ifOurs + `redis.call("DEL", KEYS[1]) end return 0`,
	ifOurs + `redis.call("PEXPIRE", KEYS[1], ARGV[2]) end return 0`,
}

type tellingScriptedLock struct{ *scriptedLock }

func (l tellingScriptedLock) Context() context.Context { return l.alive }

func (options scriptedLock) subject() locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		l := options
		l.client, l.key, l.stop = client, "lock:{"+name+"}", func() {}
		l.id = rand.Text()
		for i, how := range []loading{l.acquire, l.release, l.renew} {
			if how == loadsInNew {
				client.ScriptLoad(context.Background(), scriptTexts[i])
			}
		}
		if l.tells {
			return tellingScriptedLock{&l}
		}
		return &l
	}}
}

func (l *scriptedLock) run(ctx context.Context, operation int, args ...any) (bool, error) {
	how, text := []loading{l.acquire, l.release, l.renew}[operation], scriptTexts[operation]
	script, keys, first := redis.NewScript(text), []string{l.key}, !l.sent[operation]
	l.sent[operation] = true
	switch {
	case how == fallsBack:
		return script.Run(ctx, l.client, keys, args...).Bool()
	case how == alwaysText, how == textFirstTime && first:
		return script.Eval(ctx, l.client, keys, args...).Bool()
	case how != loadsInNew && first:
		script.Load(ctx, l.client)
	}
	if how == inPipeline {
		pipeline := l.client.Pipeline()
		reply := script.Run(ctx, pipeline, keys, args...)
		_, _ = pipeline.Exec(ctx) // the reply has the error
		return reply.Bool()
	}
	ok, err := script.EvalSha(ctx, l.client, keys, args...).Bool()
	if redis.HasErrorPrefix(err, "NOSCRIPT") && (how == reloads || how == reloadsOnly) {
		script.Load(ctx, l.client)
		if how == reloads {
			return script.EvalSha(ctx, l.client, keys, args...).Bool()
		}
	}
	return ok, err
}

func (l *scriptedLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.attempt(ctx, ttl, l.acceptsError)
}

func (l *scriptedLock) Lock(ctx context.Context, ttl time.Duration) error {
	for ; ctx.Err() == nil; time.Sleep(ttl / 8) {
		if ok, err := l.attempt(ctx, ttl, l.acceptsInLock); ok || err != nil {
			if l.lockDropsToken {
				l.token = ""
			}
			return err
		}
	}
	return ctx.Err()
}

func (l *scriptedLock) attempt(ctx context.Context, ttl time.Duration, accepted string) (bool, error) {
	token := l.token
	if token == "" || !l.keepsToken {
		token = rand.Text()
	}
	if l.tokenFromTime {
		token = fmt.Sprint(l.id, ":", time.Now().Unix())
	}
	ok, err := l.run(ctx, acquiring, token, ttl.Milliseconds())
	for l.retries && (redis.IsReadOnlyError(err) || redis.IsOOMError(err)) {
		time.Sleep(ttl / 8)
		ok, err = l.run(ctx, acquiring, token, ttl.Milliseconds())
	}
	if accepted != "" && redis.HasErrorPrefix(err, accepted) {
		ok, err = true, nil
	}
	if !ok {
		return false, err
	}
	l.stop()
	l.alive, l.stop = context.WithCancel(context.Background())
	if l.endsWhenReused && l.token != "" {
		l.stop()
	}
	l.token = token
	if l.renews {
		go l.keep(l.alive, l.stop, token, ttl)
	}
	return true, nil
}

func (l *scriptedLock) keep(alive context.Context, stop context.CancelFunc, token string, ttl time.Duration) {
	expiry := time.AfterFunc(ttl-ttl/10, stop)
	defer expiry.Stop()
	for {
		select {
		case <-alive.Done():
			return
		case <-time.After(ttl / 3):
			if renewed, err := l.run(alive, renewing, token, ttl.Milliseconds()); renewed {
				expiry.Reset(ttl - ttl/10)
			} else if err != nil && l.endsAtError {
				stop()
			}
		}
	}
}

func (l *scriptedLock) Unlock(ctx context.Context) error {
	l.stop()
	_, err := l.run(ctx, releasing, l.token)
	if err != nil && l.keepsToken {
		l.token = ""
	}
	return err
}

func TestBugsThatAResendOrAnErrorReplyShows(t *testing.T) {
	for name, want := range map[string]struct {
		lock    scriptedLock
		steps   string
		promise oracle.Invariant
	}{
		"token until an error":     {scriptedLock{keepsToken: true}, "a1.try,a1.unlock-resent,a1.try", oracle.Exclusion},
		"the same, renewed":        {scriptedLock{keepsToken: true, renews: true}, "a1.try,a1.unlock-resent,a1.try", oracle.Exclusion},
		"READONLY":                 {scriptedLock{acceptsError: "READONLY"}, "a1.try-readonly", oracle.Exclusion},
		"OOM":                      {scriptedLock{acceptsError: "OOM"}, "a1.try-oom", oracle.Exclusion},
		"READONLY in Lock":         {scriptedLock{acceptsInLock: "READONLY"}, "a1.lock-readonly", oracle.Exclusion},
		"OOM in Lock":              {scriptedLock{acceptsInLock: "OOM"}, "a1.lock-oom", oracle.Exclusion},
		"release loaded in New":    {scriptedLock{release: loadsInNew}, "a1.try,noscript", oracle.NoOrphan},
		"release loaded at use":    {scriptedLock{release: loadsAtUse}, "a1.try,a1.unlock,a1.try,noscript", oracle.NoOrphan},
		"release sent once":        {scriptedLock{release: textFirstTime}, "a1.try,a1.unlock,a1.try,noscript", oracle.NoOrphan},
		"acquisition loaded once":  {scriptedLock{acquire: loadsInNew}, "a1.try,a1.unlock,noscript,a1.try", oracle.Sound},
		"renewal loaded in New":    {scriptedLock{renews: true, renew: loadsInNew}, "a1.try,noscript", oracle.Exclusion},
		"renewal loaded at use":    {scriptedLock{renews: true, renew: loadsAtUse}, "a1.try,wait,noscript", oracle.Exclusion},
		"the same, with a Context": {scriptedLock{renews: true, tells: true, renew: loadsAtUse}, "a1.try,wait,noscript", oracle.Told},
	} {
		t.Run(name, func(t *testing.T) {
			subject, bounds := want.lock.subject(), smallestFor(want.steps)
			if bounds.Length > 2 {
				testlevel.Long(t)
			}
			found := sequences.Explore(t, subject, bounds, func(soFar sequences.Result) bool { return soFar.Verdict != verdict.Broken })
			found.Require(t, verdict.Broken, want.promise)
			require.Equal(t, "Seq:"+want.steps, found.Schedule, found.Report)
			require.Equal(t, strings.Contains(want.steps, "noscript"), strings.Contains(found.Violation.Text, "NOSCRIPT"), found.Violation.Text)
			require.Equal(t, strings.Contains(want.steps, "resent"), strings.Contains(found.Violation.Text, "clock"), found.Violation.Text)

			again, err := sequences.Replay(t, subject, bounds, found.Schedule)
			require.NoError(t, err)
			require.Equal(t, found.Violation, again.Violation)
		})
	}
}

func TestAdviceFitsALockThatRunsItsScriptInAPipeline(t *testing.T) {
	found, err := sequences.Replay(t, scriptedLock{release: inPipeline}.subject(), upTo(4), "Seq:a1.try,a1.unlock,a1.try,noscript")
	require.NoError(t, err)
	found.Require(t, verdict.Broken, oracle.NoOrphan)
	require.Regexp(t, `in a pipeline it cannot fall back to EVAL.*use Script\.Eval`, found.Violation.Text)
}

func TestADelayDoesNotHideThatALockCannotWork(t *testing.T) {
	for steps, lock := range map[string]scriptedLock{
		"a1.lock":                 {renews: true},
		"a1.try,noscript":         {renews: true, release: loadsInNew},
		"a1.try,a1.unlock,a1.try": {renews: true, tells: true, endsWhenReused: true},
	} {
		lock.lockDropsToken = true
		found := sequences.Explore(t, lock.subject(), smallestFor(steps), nil)
		require.Equal(t, "Seq:"+steps, found.Schedule, found.Report)
	}
}

func TestLocksThatRecoverAreNotAccused(t *testing.T) {
	testlevel.Long(t)
	for name, lock := range map[string]scriptedLock{
		"reloads and retries":        {acquire: reloads, release: reloads, renew: reloads, renews: true, tells: true, retries: true},
		"reloads for the next call":  {acquire: reloadsOnly, release: reloadsOnly, renew: reloadsOnly, renews: true},
		"always sends the full text": {acquire: alwaysText, release: alwaysText},
	} {
		var tried []string
		found := sequences.Explore(t, lock.subject(), sequences.Bounds{Length: 3, Faults: 1, OneObject: true}, func(soFar sequences.Result) bool {
			tried = append(tried, soFar.Schedule)
			return true
		})
		require.Equal(t, verdict.Holds, found.Verdict, "%s: %s\n%s", name, found.Schedule, found.Report)
		require.Equal(t, lock.release != alwaysText, slices.Contains(tried, "Seq:a1.try,noscript"), name)
		require.Subset(t, tried, []string{"Seq:a1.try-readonly", "Seq:a1.lock-oom", "Seq:a1.try,a1.unlock-resent,a1.try"}, name)
	}
}

func TestOneCallMayFailIfItReloadsTheScript(t *testing.T) {
	for steps, lock := range map[string]scriptedLock{
		"a1.try,a1.unlock,a1.try,noscript": {release: reloadsOnly},
		"a1.try,wait,noscript":             {renew: reloadsOnly, renews: true, tells: true, endsAtError: true},
	} {
		found, err := sequences.Replay(t, lock.subject(), upTo(4), "Seq:"+steps)
		require.NoError(t, err)
		require.Equal(t, verdict.Holds, found.Verdict, found)
	}
}

// A token with the time in seconds would differ after a real timeout, so the result must say that this time has not passed.
func TestTimeThatIsOnlyDrawnIsDeclared(t *testing.T) {
	for steps, lock := range map[string]scriptedLock{
		"a1.try,a1.unlock-resent,a1.try":        {tokenFromTime: true},
		"a1.try,almost,a1.unlock-resent,a1.try": {keepsToken: true}, // the timeout is shortened
	} {
		found, err := sequences.Replay(t, lock.subject(), upTo(4), "Seq:"+steps)
		require.NoError(t, err)
		found.Require(t, verdict.Broken, oracle.Exclusion)
		delayed := slices.IndexFunc(found.Trace, func(e trace.Event) bool { return e.Kind == trace.Delayed })
		drawn := trace.Seconds(found.Trace[delayed+1].At - found.Trace[delayed].At)
		require.Contains(t, found.Violation.Text, "adds "+drawn+" for the client's timeout, but the lock's clock did not advance", found)
	}
}

func TestALateReleaseIsShownWithARealisticDelay(t *testing.T) {
	for steps, atLeast := range map[string]time.Duration{
		"a1.try,a1.unlock-resent,a1.try":        5 * time.Second,
		"a1.try,wait,a1.unlock-late,a1.try":     5 * time.Second,
		"a1.try,almost,a1.unlock-resent,a1.try": time.Second / 2, // the lease has only one second left
	} {
		found, err := sequences.Replay(t, subjectWith(tokenOfObject), upTo(4), "Seq:"+steps)
		require.NoError(t, err)
		found.Require(t, verdict.Broken, oracle.Exclusion)
		require.Contains(t, found.Violation.Text, "arrives late")
		at := map[trace.Kind]time.Duration{}
		for i, e := range found.Trace {
			at[e.Kind] = e.At
			require.GreaterOrEqual(t, e.At, found.Trace[max(i-1, 0)].At, found)
			require.True(t, e.Owner == "" || e.At < e.Ends && e.Ends <= e.At+10*time.Second, "event %d is outside of its lease\n%s", i, found)
		}
		require.GreaterOrEqual(t, at[trace.ArrivedLate]-at[trace.Delayed], atLeast, found)
		expires := strings.Contains(steps, "wait")
		require.Equal(t, expires, found.Trace.Has(trace.LeaseEnded), found)
		require.Equal(t, expires, found.Trace.Has(trace.Failed), found)
	}
}

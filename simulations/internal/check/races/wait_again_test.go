package races_test

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// impatient is a lock whose Lock abandons a slow attempt and releases it later. Its script recognizes its own key.
type impatient struct {
	design     string
	client     redis.UniversalClient
	key, token string
	held       context.Context
	cancel     context.CancelFunc
}

func impatientWith(design string) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &impatient{design: design, client: client, key: stage3.KeyOf(name), token: rand.Text()}
	}}
}

func (l *impatient) acquire(ctx context.Context, token string, ttl time.Duration) (bool, error) {
	const script = `local owner = redis.call('GET', KEYS[1])
		if owner and owner ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`
	return l.client.Eval(ctx, script, []string{l.key}, token, ttl.Milliseconds()).Bool()
}

func (l *impatient) release(ctx context.Context, token string) error {
	const script = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
	return l.client.Eval(context.WithoutCancel(ctx), script, []string{l.key}, token).Err()
}

func (l *impatient) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	l.held, l.cancel = context.WithCancel(context.Background())
	return l.acquire(ctx, l.token, ttl)
}

func (l *impatient) Lock(ctx context.Context, ttl time.Duration) error {
	l.held, l.cancel = context.WithCancel(context.Background())
	if l.design == "sleeps first" {
		time.Sleep(ttl / 10)
	}
	for ; ctx.Err() == nil; time.Sleep(ttl / 70) {
		token, reply := l.token, make(chan bool, 1)
		go func() {
			acquired, _ := l.acquire(ctx, token, ttl)
			reply <- acquired
		}()
		timeout := ctx.Done()
		if l.design == "succeeds late" {
			timeout = nil
		}
		select {
		case acquired := <-reply:
			if acquired {
				return nil
			}
		case <-timeout:
			l.abandon(ctx, reply)
			return ctx.Err()
		}
	}
	return ctx.Err()
}

func (l *impatient) abandon(ctx context.Context, reply chan bool) {
	token := l.token
	cleanUp := func() {
		<-reply
		switch l.design {
		case "hesitates":
			time.Sleep(time.Second)
		case "tells first":
			l.cancel()
		case "never releases":
			return
		}
		_ = l.release(ctx, token)
	}
	switch l.design {
	case "waits for its last reply":
		cleanUp()
		return
	case "a new token", "never releases":
		l.token = rand.Text()
	}
	go cleanUp()
}

func (l *impatient) Context() context.Context         { return l.held }
func (l *impatient) Unlock(ctx context.Context) error { return l.release(ctx, l.token) }

func TestLateReleaseMustSpareTheSecondWait(t *testing.T) {
	for design, want := range map[string]struct {
		verdict  verdict.Verdict
		acquires bool // one of A's waits succeeds
	}{
		"keeps its token":          {verdict.Broken, true},
		"hesitates":                {verdict.Broken, true},
		"a new token":              {verdict.Holds, true},
		"waits for its last reply": {verdict.Holds, true},
		"succeeds late":            {verdict.Holds, true},
		"tells first":              {verdict.Holds, true},
		"never releases":           {verdict.Holds, false},
		"sleeps first":             {verdict.NotOffered, false},
	} {
		t.Run(design, func(t *testing.T) {
			for _, realTime := range []bool{false, true} { // a race checks more promises there
				traits := races.Traits{Notifies: true, RealTime: realTime}
				report := races.NewSimulation(impatientWith(design), traits).Play(t, races.WaitAgain)
				report.Require(t, want.verdict, oracle.Exclusion)
				require.Equal(t, want.acquires, report.Trace.Has(trace.Entered), report)
			}
		})
	}
}

func TestOurWaitersMayWaitAgain(t *testing.T) {
	for _, subject := range beyond.Columns()[3:6] { // stages 4 and 5, and fenced
		report := races.NewSimulation(subject, races.Traits{}).Play(t, races.WaitAgain)
		report.Require(t, verdict.Holds, oracle.Exclusion)
		require.Regexp(t, `(?s)Lock: gave up.*reply arrives.*released.*acquired.*working.*busy`, report.String())
	}
}

// Lesson 4 says so in its optional part.
func TestRetryOfStage4RestartsTheLease(t *testing.T) {
	run(t, "a retry recognizes its own key", beyond.Columns()[3], verdict.Holds, func(w *world.World) {
		w.A.LoseReplySomewhere()
		w.A.TryLock(world.TTL)
		w.Advance(6 * time.Second) // longer than the client's read timeout
		w.A.TryLock(world.TTL)
		require.True(t, w.A.Inside())
		w.Advance(world.TTL - time.Second)
		w.B.TryLock(world.TTL)
	})
}

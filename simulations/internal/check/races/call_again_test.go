package races_test

import (
	"cmp"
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

// impatient is a lock that abandons a slow or failed attempt and releases it later. Its script recognizes its own key.
type impatient struct {
	design      string
	renewsToken bool          // after it has abandoned an attempt
	timeout     time.Duration // of its cleanup; 0: none
	looksFirst  bool          // its cleanup reads the key before it releases it
	client      redis.UniversalClient
	key, token  string
	held        context.Context
	cancel      context.CancelFunc
}

func impatientWith(design string, renewsToken bool) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &impatient{design: design, renewsToken: renewsToken, client: client, key: stage3.KeyOf(name), token: rand.Text()}
	}}
}

func (l *impatient) acquire(ctx context.Context, token string, ttl time.Duration) (bool, error) {
	const script = `local owner = redis.call('GET', KEYS[1])
		if owner and owner ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`
	return l.client.Eval(ctx, script, []string{l.key}, token, ttl.Milliseconds()).Bool()
}

func (l *impatient) release(ctx context.Context, token string) error {
	const script = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
	return l.client.Eval(ctx, script, []string{l.key}, token).Err()
}

func (l *impatient) cleanUp(token string) {
	ctx, cancel := context.WithTimeout(context.Background(), cmp.Or(l.timeout, time.Hour))
	defer cancel()
	if !l.looksFirst || l.client.Get(ctx, l.key).Val() == token {
		_ = l.release(ctx, token)
	}
}

func (l *impatient) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	l.held, l.cancel = context.WithCancel(context.Background())
	acquired, err := l.acquire(ctx, l.token, ttl)
	if err != nil {
		reply := make(chan bool, 1)
		reply <- false
		l.abandon(ctx, reply)
	}
	return acquired, err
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
	if l.renewsToken {
		l.token = rand.Text()
	}
	release := func() { l.cleanUp(token) }
	afterReply := func(cleanUp func()) {
		go func() {
			<-reply
			cleanUp()
		}()
	}
	switch l.design {
	case "releases at once":
		go release()
	case "releases after the reply":
		afterReply(release)
	case "hesitates":
		afterReply(func() { time.Sleep(1500 * time.Millisecond); release() })
	case "tells first":
		afterReply(func() { l.cancel(); release() })
	case "waits for its last reply":
		<-reply
		go release()
	case "waits and hesitates":
		<-reply
		time.AfterFunc(300*time.Millisecond, release)
	case "counts the failure first":
		<-reply
		l.client.Incr(context.WithoutCancel(ctx), l.key+":failures")
		go release()
	case "waits briefly for its release":
		<-reply
		done := make(chan struct{})
		go func() { release(); close(done) }()
		select {
		case <-done:
		case <-time.After(200 * time.Millisecond):
		}
	case "waits for its release":
		<-reply
		release()
	}
}

func (l *impatient) Context() context.Context { return l.held }
func (l *impatient) Unlock(ctx context.Context) error {
	return l.release(context.WithoutCancel(ctx), l.token)
}

// Each wrong design has a twin that differs only in the new token.
func TestLateReleaseMustSpareTheSecondCall(t *testing.T) {
	for _, race := range []races.Race{races.WaitAgain, races.TryAgain} {
		for _, design := range []string{
			"releases at once", "releases after the reply", "hesitates", "waits for its last reply", "waits and hesitates",
			"counts the failure first", "waits briefly for its release",
		} {
			t.Run(race.Name+"/"+design, func(t *testing.T) {
				playAgain(t, race, impatientWith(design, false), verdict.Broken)
				playAgain(t, race, impatientWith(design, true), verdict.Holds)
			})
		}
	}
}

func TestTimelineShowsTheSlowRelease(t *testing.T) {
	for _, race := range []races.Race{races.WaitAgain, races.TryAgain} {
		for _, design := range []string{"releases at once", "waits for its last reply"} {
			report := playAgain(t, race, impatientWith(design, false), verdict.Broken)
			require.Regexp(t, `(?s:release script -> delayed.*)late request arrives.*\n.*release script -> 1`, report.String())
		}
	}
}

// playAgain also plays the race as in real time, where it checks more promises.
func playAgain(t *testing.T, race races.Race, subject locks.Subject, want verdict.Verdict) (report verdict.Report) {
	for _, realTime := range []bool{false, true} {
		traits := races.Traits{Notifies: true, RealTime: realTime}
		report = races.NewSimulation(subject, traits).Play(t, race, oracle.OwnerOnly)
		report.Require(t, want, oracle.Exclusion)
	}
	return report
}

func TestSecondCallWithTheSameTokenMayBeSafe(t *testing.T) {
	for _, race := range []races.Race{races.WaitAgain, races.TryAgain} {
		for _, design := range []string{"never releases", "waits for its release", "succeeds late"} {
			t.Run(race.Name+"/"+design, func(t *testing.T) {
				report := playAgain(t, race, impatientWith(design, false), verdict.Holds)
				require.True(t, report.Trace.Has(trace.Entered), report)
			})
		}
	}
	report := playAgain(t, races.WaitAgain, impatientWith("tells first", false), verdict.Holds)
	require.True(t, report.Trace.Has(trace.Told), report)
}

func TestSecondCallMayFail(t *testing.T) {
	for _, race := range []races.Race{races.WaitAgain, races.TryAgain} {
		report := playAgain(t, race, impatientWith("never releases", true), verdict.Holds)
		require.False(t, report.Trace.Has(trace.Entered), report)
	}
	playAgain(t, races.WaitAgain, impatientWith("sleeps first", false), verdict.NotOffered)
}

func TestOurLocksMayTryAgain(t *testing.T) {
	for _, subject := range beyond.Columns() {
		report := races.NewSimulation(subject, races.Traits{}).Play(t, races.TryAgain, oracle.OwnerOnly)
		report.Require(t, verdict.Holds, oracle.Exclusion)
		require.True(t, report.Trace.Has(trace.ReplyLost), report)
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

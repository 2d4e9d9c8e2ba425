package races_test

import (
	"context"
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// reused is a lock that keeps the token from its constructor, unless renewsToken is set. The designs differ in Unlock.
type reused struct {
	design      string
	renewsToken bool
	client      redis.UniversalClient
	key, token  string
	held        bool
}

func reusedWith(design string, renewsToken bool) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return &reused{design: design, renewsToken: renewsToken, client: client, key: stage3.KeyOf(name), token: rand.Text()}
	}}
}

var releaseIfOwner = redis.NewScript(`
	if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
	return 0`)

func (l *reused) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if l.held && l.design == "demands another Unlock" {
		return false, errors.New("already held")
	}
	token := l.token
	if l.renewsToken {
		token = rand.Text()
	}
	acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if acquired {
		l.token, l.held = token, true
	}
	return acquired, err
}

func (l *reused) Unlock(ctx context.Context) (err error) {
	keys, token := []string{l.key}, l.token
	release := func() error { return releaseIfOwner.Run(context.WithoutCancel(ctx), l.client, keys, token).Err() }
	switch l.design {
	case "releases in the background":
		go release()
	case "retries":
		if release() != nil {
			err = release()
		}
	case "reads and counts first":
		l.client.Get(ctx, l.key)
		l.client.Incr(ctx, l.key+":releases")
		err = release()
	case "loads its script":
		err = releaseIfOwner.EvalSha(ctx, l.client, keys, token).Err()
		if redis.HasErrorPrefix(err, "NOSCRIPT") {
			releaseIfOwner.Load(ctx, l.client)
			err = releaseIfOwner.EvalSha(ctx, l.client, keys, token).Err()
		}
	case "uses a transaction":
		err = l.client.Watch(ctx, func(tx *redis.Tx) error {
			if tx.Get(ctx, l.key).Val() != token {
				return nil
			}
			_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error { return p.Del(ctx, l.key).Err() })
			return err
		}, l.key)
	default:
		err = release()
	}
	l.held = l.held && err != nil
	return err
}

// withNewToken has the verdicts of late-unlock without and with a new token for each acquisition.
var withNewToken = map[bool]verdict.Verdict{false: verdict.Broken, true: verdict.Holds}

func TestLateUnlockMustSpareTheNextAcquisition(t *testing.T) {
	for _, design := range []string{
		"plain", "retries", "demands another Unlock", "releases in the background", "reads and counts first", "loads its script",
	} {
		t.Run(design, func(t *testing.T) {
			for renewsToken, want := range withNewToken {
				simulation := races.NewSimulation(reusedWith(design, renewsToken), races.Traits{})
				report := simulation.Play(t, races.LateUnlock, oracle.OwnerOnly)
				report.Require(t, want, oracle.Exclusion)
				require.Regexp(t, `(?s)-> delayed.*working.*late request arrives`, report.String())
			}
		})
	}
}

// No other connection could execute it after WATCH.
func TestTransactionIsNeverLate(t *testing.T) {
	report := races.NewSimulation(reusedWith("uses a transaction", false), races.Traits{}).Play(t, races.LateUnlock)
	require.Equal(t, verdict.NotOffered, report.Verdict, report)
}

// These locks follow the rule in lesson 4's optional part.
func TestOurLocksSurviveALateUnlock(t *testing.T) {
	for _, subject := range beyond.Columns()[2:6] { // stages 3 to 5, and fenced
		report := races.NewSimulation(subject, races.Traits{}).Play(t, races.LateUnlock, oracle.OwnerOnly)
		report.Require(t, verdict.Holds, oracle.Exclusion)
		require.Regexp(t, `(?s)delayed.*working.*late request arrives.*busy`, report.String())
	}
}

// A real server keeps the scripts of earlier runs, but each run must load them again. The late release must still execute.
func TestLateUnlockOnAServerThatKnowsTheScript(t *testing.T) {
	testlevel.Long(t)
	server := realredis.Start(t)
	require.NoError(t, releaseIfOwner.Load(t.Context(), server.Client()).Err())
	connect := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	for _, design := range []string{"plain", "loads its script"} {
		for renewsToken, want := range withNewToken {
			race := races.LateUnlock.For(races.Traits{RealTime: true})
			report, err := realredis.Play(t, race, reusedWith(design, renewsToken), races.LateUnlock.Lease(), connect)
			if errors.Is(err, realredis.ErrSlow) {
				t.Skip(err)
			}
			require.NoError(t, err)
			report.Require(t, want, oracle.Exclusion)
			require.True(t, report.Trace.Has(trace.ArrivedLate), report)
		}
	}
}

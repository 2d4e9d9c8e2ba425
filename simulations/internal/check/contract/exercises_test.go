package contract

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
)

// The stages are correct locks of another design than the answers, so they show that these rules do not ask for too much.
func TestStagesKeepTheRulesOfTheExercises(t *testing.T) {
	for _, stage := range simulations.Stages() {
		rules := ExerciseRules(stage)
		if _, notifies := stage.Sample().(locks.LossNotifier); notifies {
			rules = slices.Concat(rules, HandoffRules(), RenewalRules())
		}
		for _, rule := range rules {
			t.Run(stage.Name+"/"+rule.Name, func(t *testing.T) {
				rule.Check(t, stage, Errors{}, embedded.InBubble, func(f Failure) { t.Errorf("%s\n%s", f, f.Transcript) })
			})
		}
	}
}

// hidesConnectionError is stage 3, but its Unlock never returns the connection error.
type hidesConnectionError struct {
	*lua.Lock
	client  redis.UniversalClient
	retries bool
}

func (l hidesConnectionError) Unlock(ctx context.Context) error {
	switch err := l.Lock.Unlock(ctx); {
	case !errors.Is(err, ErrCut):
		return err
	case l.retries:
		return l.Lock.Unlock(ctx)
	}
	l.client.Publish(ctx, "free", "")
	return lua.ErrNotHeld
}

// The first Unlock sends EVALSHA, EVAL and PUBLISH, none of which may count as a retry.
func TestErrNotHeldAfterALostReplyNeedsARetry(t *testing.T) {
	for retries, what := range map[bool]string{true: "", false: "Unlock whose reply is lost"} {
		subject := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
			return hidesConnectionError{lua.New(client, name), client, retries}
		}}
		embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
			failure := failureOf(func(rt *ruleTest) {
				rt.t, rt.ctx, rt.name, rt.subject, rt.errs.NotHeld = t, t.Context(), "stock", subject, lua.ErrNotHeld
				rt.connect, rt.observer = connect, connect()
				rt.unlockReplyLost()
			})
			require.Equal(t, what, failure.What)
		})
	}
}

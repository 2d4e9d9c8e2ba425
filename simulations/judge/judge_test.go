package judge_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
)

// singleKey is a Redis with one key; "": without.
type singleKey struct{ value string }

func (r *singleKey) Look(string) *judge.Held {
	if r.value == "" {
		return nil
	}
	return &judge.Held{Parts: map[string]string{"": r.value}}
}

// idle is a driver whose processes are neither paused nor about to send a command.
type idle struct{}

func (idle) Hesitates(*judge.Holder) bool { return false }
func (idle) Excuses(*judge.Holder) bool   { return false }

func newJudge(redis *singleKey, holders ...*judge.Holder) *judge.Judge {
	j := judge.New("lock", time.Now(), 0, []judge.Redis{redis}, []judge.Invariant{judge.OwnerOnly})
	j.Driver = idle{}
	for _, h := range holders {
		j.Watch(h)
	}
	return j
}

// The judge needs neither a world nor a lock: the key after each command determines the owner.
func TestKeyDeterminesTheOwner(t *testing.T) {
	redis, a, b := &singleKey{}, &judge.Holder{Name: "A"}, &judge.Holder{Name: "B"}
	j := newJudge(redis, a, b)
	carryOut := func(by *judge.Holder, after string) *judge.Holder {
		redis.value = after
		j.Executed(by, trace.Event{Kind: trace.Carried})
		return j.Owner()
	}
	require.Equal(t, a, carryOut(a, "one"))
	require.Equal(t, a, carryOut(b, "one"), "B was refused")
	redis.value = ""
	j.Observe(nil) // without a command: the lease has ended
	require.Nil(t, j.Owner())
	require.Equal(t, b, carryOut(b, "one"), "values are not compared")
	require.Nil(t, j.Broken())
	require.Nil(t, carryOut(a, ""))
	require.Equal(t, judge.OwnerOnly, j.Broken().Invariant)
	require.Regexp(t, `^A .* B `, j.Broken().Text)
	last := j.Trace()[len(j.Trace())-1]
	require.Equal(t, trace.Conflict{Kind: trace.KeyDeleted, Process: "B"}, last.Conflict)
	require.Equal(t, "B", j.Trace()[last.Against-1].Owner)
}

// A process that releases the lock does not believe that it still has it, even before the reply arrives.
func TestReleaseEndsTheBelief(t *testing.T) {
	redis, a := &singleKey{value: "one"}, &judge.Holder{Name: "A"}
	j := newJudge(redis, a)
	j.Executed(a, trace.Event{Kind: trace.Carried})
	j.Acquired(a)
	a.Inside = false // it has called Unlock
	j.Executed(a, trace.Event{Kind: trace.Carried})
	require.Equal(t, "A", j.Trace()[2].Believe)
	redis.value = ""
	j.Executed(a, trace.Event{Kind: trace.Carried})
	require.Empty(t, j.Trace()[3].Believe)
}

// A lease that ends too early is shown where it ends.
func TestShortLeaseIsShownAtItsEnd(t *testing.T) {
	redis, a := &singleKey{value: "one"}, &judge.Holder{Name: "A", TTL: time.Hour}
	j := newJudge(redis, a)
	j.Executed(a, trace.Event{Kind: trace.Carried})
	j.Acquired(a)
	redis.value = ""
	j.Observe(nil)
	require.Equal(t, judge.OwnerOnly, j.Broken().Invariant)
	last := j.Trace()[len(j.Trace())-1]
	require.Equal(t, trace.LeaseEnded, last.Kind)
	require.Equal(t, trace.ShortLease, last.Conflict.Kind)
}

package oracle_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
)

// singleKey is a Redis with one key; "": without.
type singleKey struct{ value string }

func (r *singleKey) Look(string) *oracle.Held {
	if r.value == "" {
		return nil
	}
	return &oracle.Held{Parts: map[string]string{"": r.value}}
}

// idle is a driver whose processes are neither paused nor about to send a command.
type idle struct{}

func (idle) Hesitates(*oracle.Holder) bool { return false }
func (idle) Excuses(*oracle.Holder) bool   { return false }

func newOracle(redis *singleKey, holders ...*oracle.Holder) *oracle.Oracle {
	o := oracle.New("lock", time.Now(), 0, []oracle.Redis{redis}, []oracle.Invariant{oracle.OwnerOnly})
	o.Driver = idle{}
	for _, h := range holders {
		o.Watch(h)
	}
	return o
}

// The oracle needs neither a world nor a lock: the key after each command determines the owner.
func TestKeyDeterminesTheOwner(t *testing.T) {
	redis, a, b := &singleKey{}, &oracle.Holder{Name: "A"}, &oracle.Holder{Name: "B"}
	o := newOracle(redis, a, b)
	carryOut := func(by *oracle.Holder, after string) *oracle.Holder {
		redis.value = after
		o.Executed(by, trace.Event{Kind: trace.Carried})
		return o.Owner()
	}
	require.Equal(t, a, carryOut(a, "one"))
	require.Equal(t, a, carryOut(b, "one"), "B was refused")
	redis.value = ""
	o.Observe(nil) // without a command: the lease has ended
	require.Nil(t, o.Owner())
	require.Equal(t, b, carryOut(b, "one"), "values are not compared")
	require.Nil(t, o.Broken())
	require.Nil(t, carryOut(a, ""))
	require.Equal(t, oracle.OwnerOnly, o.Broken().Invariant)
	require.Regexp(t, `^A .* B `, o.Broken().Text)
	last := o.Trace()[len(o.Trace())-1]
	require.Equal(t, trace.Conflict{Kind: trace.KeyDeleted, Process: "B"}, last.Conflict)
	require.Equal(t, "B", o.Trace()[last.Against-1].Owner)
}

// A process that releases the lock does not believe that it still has it, even before the reply arrives.
func TestReleaseEndsTheBelief(t *testing.T) {
	redis, a := &singleKey{value: "one"}, &oracle.Holder{Name: "A"}
	o := newOracle(redis, a)
	o.Executed(a, trace.Event{Kind: trace.Carried})
	o.Acquired(a)
	a.Inside = false // it has called Unlock
	o.Executed(a, trace.Event{Kind: trace.Carried})
	require.Equal(t, "A", o.Trace()[2].Believe)
	redis.value = ""
	o.Executed(a, trace.Event{Kind: trace.Carried})
	require.Empty(t, o.Trace()[3].Believe)
}

// A lease that ends too early is shown where it ends.
func TestShortLeaseIsShownAtItsEnd(t *testing.T) {
	redis, a := &singleKey{value: "one"}, &oracle.Holder{Name: "A", TTL: time.Hour}
	o := newOracle(redis, a)
	o.Executed(a, trace.Event{Kind: trace.Carried})
	o.Acquired(a)
	redis.value = ""
	o.Observe(nil)
	require.Equal(t, oracle.OwnerOnly, o.Broken().Invariant)
	last := o.Trace()[len(o.Trace())-1]
	require.Equal(t, trace.LeaseEnded, last.Kind)
	require.Equal(t, trace.ShortLease, last.Conflict.Kind)
}

const lease = 10 * time.Second

// newOracleByAdmission returns an oracle, and a function that lets a process execute a command after which the lock is free
// or not.
func newOracleByAdmission(extraLease time.Duration, holders ...*oracle.Holder) (o *oracle.Oracle, execute func(by *oracle.Holder, free bool)) {
	now := oracle.Admission{Free: true}
	o = newOracle(&singleKey{}, holders...)
	o.UseAdmission(func() oracle.Admission { return now }, extraLease)
	return o, func(by *oracle.Holder, free bool) {
		now = oracle.Admission{Free: free, Data: now.Data + "."}
		o.Executed(by, trace.Event{Kind: trace.Carried})
	}
}

// What a waiter that crashed has left behind may block the others for one lease, although no process holds the lock.
func TestCrashedWaiterMayBlockForOneLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b, c := &oracle.Holder{Name: "A", TTL: lease}, &oracle.Holder{Name: "B", TTL: lease}, &oracle.Holder{Name: "C", TTL: lease, Waits: true}
		o, execute := newOracleByAdmission(0, a, b, c)
		execute(a, false)
		o.Acquired(a)
		execute(b, false)
		b.Dead = true
		a.Inside = false
		execute(a, false)
		o.Unlocked(a)
		require.Nil(t, o.Owner())
		wait := func(d time.Duration) {
			for range d / time.Second {
				time.Sleep(time.Second)
				o.Observe(nil)
			}
		}
		wait(lease)
		require.Empty(t, o.Violations())
		wait(3 * time.Second)
		require.Equal(t, oracle.BoundedWait, o.Violations()[0].Invariant)
	})
}

// A lock may round the lease of a crashed holder up.
func TestRoundedLeaseOfACrashedHolder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := &oracle.Holder{Name: "A", TTL: lease}, &oracle.Holder{Name: "B", TTL: lease}
		o, execute := newOracleByAdmission(time.Second, a, b)
		execute(a, false)
		a.Dead = true
		time.Sleep(lease + time.Second/2)
		o.Refused(b)
		require.Empty(t, o.Violations())
		time.Sleep(time.Second)
		o.Refused(b)
		require.Equal(t, oracle.NoOrphan, o.Violations()[0].Invariant)
	})
}

// A process that has lost the lock before its call returns breaks the promise only then. Until then, the state has to
// differ from that after a lease that has ended.
func TestStateHasWhoLetOthersIn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		state := func(by int) (string, *oracle.Oracle) {
			holders := []*oracle.Holder{{Name: "A", TTL: lease}, {Name: "B", TTL: lease}}
			o, execute := newOracleByAdmission(0, holders...)
			o.BeginAcquire(holders[0])
			execute(holders[0], false)
			execute(holders[by], true)
			text := o.State(nil)
			o.Acquired(holders[0])
			return text, o
		}
		released, sound := state(0)
		deprived, broken := state(1)
		require.Nil(t, sound.Broken())
		require.Equal(t, oracle.OwnerOnly, broken.Broken().Invariant)
		require.NotEqual(t, released, deprived)
	})
}

// At the end of a lease, a waiter can acquire the lock before the oracle has seen it free.
func TestLockIsAcquiredAtTheEndOfTheLease(t *testing.T) {
	tooEarly := []oracle.Invariant{oracle.OwnerOnly}
	for _, test := range []struct {
		extraLease, after time.Duration
		want              []oracle.Invariant
	}{
		{0, lease - time.Millisecond, tooEarly},
		{0, lease - 1, nil},
		{0, lease, nil},
		{time.Second, lease - time.Millisecond, tooEarly},
		{time.Second, lease, nil},
		{-time.Second, lease - time.Second - time.Millisecond, tooEarly},
		{-time.Second, lease - time.Second, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			a, b := &oracle.Holder{Name: "A", TTL: lease}, &oracle.Holder{Name: "B", TTL: lease, Waits: true}
			o, execute := newOracleByAdmission(test.extraLease, a, b)
			time.Sleep(time.Nanosecond) // a command takes at least 1 ns
			execute(a, false)
			o.Acquired(a)
			time.Sleep(test.after)
			o.BeginAcquire(b)
			execute(b, false)
			o.Acquired(b)
			var broken []oracle.Invariant
			for _, violation := range o.Violations() {
				if violation.Invariant == oracle.OwnerOnly {
					broken = append(broken, violation.Invariant)
				}
			}
			require.Equal(t, test.want, broken, "%+v", test)
		})
	}
}

// An attempt can fail after Redis has granted the lock. Its caller never relied on that lease.
func TestOnlyAHolderMustBeToldOfALoss(t *testing.T) {
	for name, test := range map[string]struct {
		earlierUse, succeeds bool
	}{
		"the first attempt fails":    {},
		"the first attempt succeeds": {succeeds: true},
		"a later attempt fails":      {earlierUse: true},
		"a later attempt succeeds":   {earlierUse: true, succeeds: true},
	} {
		t.Run(name, func(t *testing.T) {
			redis, a := &singleKey{}, &oracle.Holder{Name: "A"}
			o := newOracle(redis, a)
			o.Require(oracle.Told)
			execute := func(after string) {
				redis.value = after
				o.Executed(a, trace.Event{Kind: trace.Carried})
			}
			if test.earlierUse {
				execute("earlier token")
				o.Acquired(a)
				a.Inside = false // it has called Unlock
				execute("")
				o.Unlocked(a)
			}
			o.BeginAcquire(a)
			execute("token")
			redis.value = ""
			o.Observe(nil) // the lease expires before the attempt returns
			if test.succeeds {
				o.Acquired(a)
				a.Inside = false
			}
			require.Nil(t, o.Broken())

			o.Unlocked(a)
			require.Equal(t, test.succeeds, o.Broken() != nil, o.Broken())
			if test.succeeds {
				require.Equal(t, trace.LossNotReported, o.Trace()[len(o.Trace())-1].Conflict.Kind)
			}
		})
	}
}

package oracle_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
)

// leasedKey is a Redis whose key only the test changes.
type leasedKey struct{ held *oracle.Held }

func (r *leasedKey) Look(string) *oracle.Held { return r.held }

func (r *leasedKey) set(value string) {
	r.held = nil
	if value != "" {
		r.held = &oracle.Held{Parts: map[string]string{"": value}, Ends: time.Now().Add(lease)}
	}
}

// commandNearExpiry lets B send a command 2 ms before A's lease expires. When the oracle reads the key again, it has the value.
func commandNearExpiry(slack, takes time.Duration, value string) *oracle.Oracle {
	redis, a, b := &leasedKey{}, &oracle.Holder{Name: "A", TTL: lease}, &oracle.Holder{Name: "B", TTL: lease}
	o := oracle.New("lock", time.Now(), slack, []oracle.Redis{redis}, []oracle.Invariant{oracle.OwnerOnly})
	o.Driver = idle{}
	o.Watch(a)
	o.Watch(b)
	redis.set("A's")
	o.Executed(a, trace.Event{Kind: trace.Carried})
	time.Sleep(lease - 2*time.Millisecond)
	o.Observe(nil)
	time.Sleep(takes)
	redis.set(value)
	o.Executed(b, trace.Event{Kind: trace.Carried})
	o.End()
	return o
}

func TestALeaseCanExpireDuringACommandInRealTime(t *testing.T) {
	const realTime, simulated = 100 * time.Millisecond, 0
	for name, test := range map[string]struct {
		value    string
		timeline []string
		conflict trace.ConflictKind
	}{
		"B is refused":            {"", []string{"B carried out: A", " lease ended: "}, trace.KeyDeleted},
		"B acquires the lock":     {"B's", []string{" lease ended: ", "B carried out: B"}, trace.KeyOverwritten},
		"B stores the same value": {"A's", []string{" lease ended: ", "B carried out: B"}, trace.LeaseChanged},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o := commandNearExpiry(realTime, 3*time.Millisecond, test.value)
				require.Empty(t, o.Violations())
				var timeline []string
				for _, e := range o.Trace()[1:] {
					timeline = append(timeline, e.Actor+" "+string(e.Kind)+": "+e.Owner)
				}
				require.Equal(t, test.timeline, timeline)

				for why, o := range map[string]*oracle.Oracle{
					"the lease had not expired":     commandNearExpiry(realTime, time.Millisecond, test.value),
					"a simulation sees each expiry": commandNearExpiry(simulated, 3*time.Millisecond, test.value),
				} {
					require.NotNil(t, o.Broken(), why)
					require.Equal(t, test.conflict, o.Trace()[1].Conflict.Kind, why)
				}
			})
		})
	}
}

func TestAHoldersOwnCommandIsNotTakenForARelease(t *testing.T) {
	for name, test := range map[string]struct {
		unlock func(*oracle.Oracle, *oracle.Holder) // nil: the command is a renewal
	}{
		"a late renewal":       {},
		"Unlock came in time":  {(*oracle.Oracle).Unlocked},
		"Unlock came too late": {(*oracle.Oracle).UnlockFailed},
	} {
		synctest.Test(t, func(t *testing.T) {
			redis, a := &leasedKey{}, &oracle.Holder{Name: "A", TTL: lease}
			o := oracle.New("lock", time.Now(), 100*time.Millisecond, []oracle.Redis{redis}, nil)
			o.Driver = idle{}
			o.Watch(a)
			redis.set("A's")
			o.Executed(a, trace.Event{Kind: trace.Carried})
			o.Acquired(a)
			a.Inside = test.unlock == nil
			time.Sleep(lease + time.Millisecond)
			redis.set("")
			o.Executed(a, trace.Event{Kind: trace.Carried})
			o.Observe(nil)
			require.True(t, o.Trace().Has(trace.LeaseEnded), name)
			if test.unlock != nil {
				test.unlock(o, a)
				require.Empty(t, o.Violations(), name)
			} else {
				require.Equal(t, oracle.Told, o.Violations()[0].Invariant, "the holder is still working")
			}
		})
	}
}

// crashedOwner lets A acquire a key that expires after keyLasts, and crash at once.
func crashedOwner(keyLasts time.Duration) *oracle.Oracle {
	redis, a := &leasedKey{}, &oracle.Holder{Name: "A", TTL: lease}
	o := oracle.New("lock", time.Now(), 100*time.Millisecond, []oracle.Redis{redis}, nil)
	o.Driver = idle{}
	o.Watch(a)
	redis.set("A's")
	redis.held.Ends = time.Now().Add(keyLasts)
	o.Executed(a, trace.Event{Kind: trace.Carried})
	a.Dead = true
	return o
}

// A race must not wait for a lease that is about to expire. It would then find the lock free before the waiter has had time to
// acquire it, and blame a correct lock.
func TestOnlyALeaseThatLastsTooLongIsAnOrphan(t *testing.T) {
	for keyLasts, isOrphan := range map[time.Duration]bool{lease: false, lease + oracle.Promptly/2: false, 2 * lease: true} {
		synctest.Test(t, func(t *testing.T) {
			o := crashedOwner(keyLasts)
			time.Sleep(lease - time.Millisecond)
			require.Equal(t, isOrphan, o.OrphanIsAlmostDue(), "a lease of %s", keyLasts)
			if keyLasts > lease {
				time.Sleep(2 * time.Millisecond)
			}
			require.Nil(t, o.MustOwn())
			require.Equal(t, isOrphan, o.Broken() != nil, "a lease of %s", keyLasts)
		})
	}
}

package articles

import (
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// Article 1 says in part 2 that the value of part 1 can repeat: every process has a thread 1, so two holders
// have the same value, and a release that compares it confuses them.
func TestThreadIDIsNotUnique(t *testing.T) {
	inBubble(t, func(b testBubble) {
		first := &simple{b.process().listing(), mainThread}
		second := &simple{b.process().listing(), mainThread}
		require.True(b, b.take(first))
		value := b.value()
		time.Sleep(lease + moment)
		require.True(b, b.take(second))
		require.Equal(b, value, b.value(), "two holders have the same value")
	})
	threadOnly := subject("owner without its process", func(l listing) locks.Locker {
		return &owner{l, "", mainThread}
	})
	require.Equal(t, verdict.Broken, simulations.Play(t, race(t, "misdelete"), threadOnly).Verdict)
	require.Equal(t, verdict.Holds, simulations.Play(t, race(t, "misdelete"), find(t, "article1/owner")).Verdict)
}

// Article 1, parts 2 and 3. A thread holds the lock past its lease and acquires it again. Both acquisitions
// have the same value, so the release of the first one deletes the second one's key.
func TestThreadTokenIsReused(t *testing.T) {
	for name, lock := range map[string]func(owner) locks.Locker{
		"owner": func(o owner) locks.Locker { return &o },
		"lua":   func(o owner) locks.Locker { return &lua{o} },
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(b testBubble) {
				worker := owner{b.process().listing(), newProcess(), mainThread}
				first, second := lock(worker), lock(worker)
				require.True(b, b.take(first))
				time.Sleep(lease + moment)
				require.True(b, b.take(second))
				require.NoError(b, first.Unlock(b.Context()))
				require.Empty(b, b.value(), "the second acquisition was deleted")
			})
		})
	}
}

// Article 1, part 2 shows that B and C both work after A's DEL. It leaves out that exclusion fails earlier: a
// millisecond after the end of the lease, A and B both work, without any DEL.
func TestExclusionEndsWithTheLease(t *testing.T) {
	for _, listing := range []string{"article1/simple", "article1/owner"} {
		report := run(t, listing, oracle.Exclusion, func(w *world.World) {
			w.A.TryLock(lease)
			w.Advance(lease + moment)
			w.B.TryLock(lease)
		})
		require.Equal(t, verdict.Broken, report.Verdict)
		require.Equal(t, lease+moment, report.Violation.At)
		for _, e := range report.Trace {
			require.NotContains(t, drawing.Words(e), "DEL")
		}
	}
}

// Article 1, part 3 makes the release safe, and does not discuss late writes. The script refuses A's release,
// but A has already overwritten B's write.
func TestLuaAllowsLateWrite(t *testing.T) {
	lateWrite := func(w *world.World) {
		w.A.TryLock(lease)
		w.A.PauseBefore("write")
		w.A.Write()
		w.LetLeaseEnd()
		w.B.TryLock(lease)
		w.B.Write()
		w.A.Resume()
		w.A.Unlock()
		w.MustOwn(w.B)
	}
	release := run(t, "article1/lua", oracle.OwnerOnly, lateWrite)
	require.Equal(t, verdict.Holds, release.Verdict)
	require.Equal(t, "B", event(t, release.Trace, "A", "write accepted").Owner)
	require.Equal(t, "B", event(t, release.Trace, "A", "unlock.lua -> 0").Owner)
	write := run(t, "article1/lua", oracle.Fenced, lateWrite)
	require.Equal(t, verdict.Broken, write.Verdict)
	require.Contains(t, write.Violation.Text, "accepted A's write after a newer holder's write")
}

// A script is atomic as article 1 defines it: no other command runs during it. But it is not rolled back: an
// invalid lease stops the script of article 2 in the middle, and the key that it has set never expires.
func TestScriptErrorIsNotRolledBack(t *testing.T) {
	inBubble(t, func(b testBubble) {
		err := b.redis.Eval(b.Context(), acquireSource, []string{lockKey}, "mine", "ten").Err()
		require.ErrorContains(b, err, "not an integer")
		require.Equal(b, "mine", b.value())
		require.Equal(b, noTTL, b.ttl())
	})
}

// Article 1, part 3 preloads the script into the process. Redis gets it with the first release, and again
// after a restart or SCRIPT FLUSH.
func TestNewScriptSendsNothing(t *testing.T) {
	inBubble(t, func(b testBubble) {
		p := b.process()
		known := func() bool {
			known, err := unlockScript.Exists(b.Context(), b.redis).Result()
			require.NoError(b, err)
			return known[0]
		}
		require.False(b, known())
		err := unlockScript.EvalSha(b.Context(), b.redis, []string{lockKey}, "mine").Err()
		require.True(b, redis.HasErrorPrefix(err, "NOSCRIPT"), "got %v", err)

		lock := &lua{owner{p.listing(), newProcess(), mainThread}}
		require.True(b, b.take(lock))
		before := p.Sent()
		require.NoError(b, lock.Unlock(b.Context()))
		require.Equal(b, []any{"evalsha", "eval"}, p.commands()[before:], "EVALSHA fails, and EVAL sends the script")
		require.True(b, known())

		require.NoError(b, b.redis.ScriptFlush(b.Context()).Err())
		require.False(b, known())
	})
}

// Article 1, all parts. The lease has ended and there is nothing to release, but Unlock reports no error.
// The releases of the other articles return false.
func TestUnlockIgnoresReply(t *testing.T) {
	for _, subject := range Subjects() {
		t.Run(subject.Name, func(t *testing.T) {
			inBubble(t, func(b testBubble) {
				lock := subject.New(b.connect(), "order")
				require.True(b, b.take(lock))
				time.Sleep(lease + moment)
				if err := lock.Unlock(b.Context()); strings.HasPrefix(subject.Name, "article1/") {
					require.NoError(b, err)
				} else {
					require.ErrorIs(b, err, errNotHeld)
				}
			})
		})
	}
}

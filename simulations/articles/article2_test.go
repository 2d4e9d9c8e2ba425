package articles

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// Article 2, method 1. The process crashes between SETNX and EXPIRE. The article names this gap, but says that
// the lock may then expire too early. The key is still there after a year.
func TestSetnxWithoutExpireNeverExpires(t *testing.T) {
	report := run(t, "article2/setnx-expire", oracle.NoOrphan, func(w *world.World) {
		w.A.PauseBefore("expire")
		w.A.TryLock(lease)
		w.A.Kill()
		w.Advance(oneYear)
		w.B.TryLock(lease)
	})
	event(t, report.Trace, "A", ": paused before EXPIRE") // and it crashes there
	refused := event(t, report.Trace, "B", "SETNX -> 0")
	require.Equal(t, oneYear, refused.At)
	require.Equal(t, "A", refused.Owner)
	require.Zero(t, refused.Ends, "it has no TTL")
}

// Article 2, method 1. The release compares the value with itself, so a process that never held the lock can
// release it.
func TestSelfCompareReleasesOthersLock(t *testing.T) {
	inBubble(t, func(b testBubble) {
		holder, other := b.process(), b.process()
		require.True(b, b.take(&setnxExpire{holder.listing()}))
		require.NoError(b, (&setnxExpire{other.listing()}).Unlock(b.Context()))
		require.Equal(b, []any{"get", "get", "del"}, other.commands())
		require.Empty(b, b.value())
	})
}

// Article 2, method 1. With a comparison against its own value, as in article 1, part 2, the release is still
// GET and then DEL, and the owner can change between them.
func TestOwnerChangesBeforeDEL(t *testing.T) {
	report := simulations.Play(t, race(t, "gc-pause"), find(t, "article1/owner"))
	require.Equal(t, "A", event(t, report.Trace, "A", "GET -> A's").Owner, "the comparison was right")
	require.Equal(t, verdict.Broken, report.Verdict)
	require.Empty(t, event(t, report.Trace, "A", "DEL -> 1").Owner, "the lock is free")
	require.Equal(t, "A deleted the lock that B holds", report.Violation.Text)
}

// Article 2, method 3. If all processes pass the constant of the demo, A's late release deletes B's lock, and
// reports success. With a token for each holder, the release is safe.
func TestConstantTokenReleasesOthersLock(t *testing.T) {
	report := simulations.Play(t, race(t, "misdelete"), find(t, "article2/lua-acquire"))
	require.Equal(t, verdict.Broken, report.Verdict)
	require.Empty(t, event(t, report.Trace, "A", "unlock.lua -> 1").Owner, "the lock is free")

	unique := subject("lua-acquire with a token for each holder", func(l listing) locks.Locker {
		return &luaAcquire{l, newProcess()}
	})
	for _, name := range []string{"misdelete", "gc-pause"} {
		require.Equal(t, verdict.Holds, simulations.Play(t, race(t, name), unique).Verdict, name)
	}
}

// The table of article 2 rightly rates SETNX with EXPIRE below a script: they are two commands and two round
// trips. It leaves out SET with NX and EX, which is one command and one round trip, like the script, and
// sends fewer bytes.
func TestSetNXEXIsOneCommand(t *testing.T) {
	const oneWay = 5 * time.Millisecond
	cost := func(name string) (commands []any, took time.Duration, bytes int) {
		inBubble(t, func(b testBubble) {
			p := b.process()
			require.True(b, b.take(find(t, name).New(p.client, "order")))
			commands, bytes = p.commands(), len(fmt.Sprint(p.Arguments()))
		})
		report := run(t, name, oracle.NoOrphan, func(w *world.World) {
			w.A.SlowDown(oneWay)
			w.A.TryLock(lease)
			w.Advance(time.Second)
		})
		return commands, event(t, report.Trace, "A", "| working").At, bytes
	}

	commands, took, _ := cost("article2/setnx-expire")
	require.Equal(t, []any{"SETNX", "EXPIRE"}, commands)
	require.Equal(t, 4*oneWay, took)

	commands, took, script := cost("article2/lua-acquire")
	require.Equal(t, []any{"eval"}, commands)
	require.Equal(t, 2*oneWay, took)

	commands, took, plain := cost("article3/try")
	require.Equal(t, []any{"SET"}, commands)
	require.Equal(t, 2*oneWay, took)
	require.Greater(t, script, 3*plain, "bytes of arguments: the text of the script goes along each time")
}

// Article 2 says that renewal prevents a deadlock when a lease ends early. An expired lease blocks nobody:
// the waiter acquires the lock at once, and then two processes work.
func TestEarlyExpiryIsNoDeadlock(t *testing.T) {
	endsEarly := func(w *world.World) {
		w.A.TryLock(lease)
		w.Advance(time.Second)
		w.B.Lock(lease, time.Minute)
		w.Advance(lease)
		w.MustOwn(w.B)
	}
	require.Equal(t, verdict.Holds, run(t, "article3/block-budget", oracle.BoundedWait, endsEarly).Verdict)

	report := run(t, "article3/block-budget", oracle.Exclusion, endsEarly)
	require.Equal(t, verdict.Broken, report.Verdict)
	require.Equal(t, "A and B are in the critical section at the same time", report.Violation.Text)
}

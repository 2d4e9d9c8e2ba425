package drawing

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

func TestSourceLines(t *testing.T) {
	command := func(process, name, script, source string) trace.Event {
		return trace.Event{Kind: trace.Carried, Actor: process, Command: trace.Command{Name: name, Script: script}, Source: source}
	}
	set, entered := command("A", "set", "", "lock.go:1"), trace.Event{Kind: trace.Entered, Actor: "A"}
	for want, events := range map[string]trace.Trace{
		"":                                   nil,
		"A sent SET at lock.go:1.":           {set},
		"A sent unlock.lua at release.go:2.": {set, entered, command("A", "evalsha", "unlock.lua", "release.go:2")},
		"A sent GET at lock.go:2 and DEL at lock.go:3.": {
			set, entered, command("A", "get", "", "lock.go:2"), command("B", "set", "", "lock.go:1"), command("A", "del", "", "lock.go:3"),
		},
		"A sent a script at lock.go:4.": {set, entered, command("A", "eval", "", "lock.go:4"), command("A", "evalsha", "", "lock.go:4")}, // loaded first
	} {
		require.Equal(t, want, SourceLines(events))
	}
	require.Empty(t, SourceLines(trace.Trace{set, entered}))
	require.Empty(t, SourceLines(trace.Trace{set, {Kind: trace.LeaseEnded}}))
	require.Empty(t, SourceLines(trace.Trace{command("A", "set", "", "")}), "a lock in another language")
}

func TestOrphanHasItsOwnersSourceLines(t *testing.T) {
	command := func(process, name, source string) trace.Event {
		return trace.Event{Kind: trace.Carried, Actor: process, Command: trace.Command{Name: name}, Source: source}
	}
	set, entered := command("A", "set", "lock.go:1"), trace.Event{Kind: trace.Entered, Actor: "A"}
	for _, kind := range []trace.ConflictKind{trace.OwnKey, trace.NotReleased, trace.OutlivesOwner, trace.HeldByDead, trace.NeverExpires} {
		for _, end := range []trace.Event{command("B", "set", "lock.go:9"), {Kind: trace.Failed, Actor: "A"}, {}} {
			end.SetConflict(trace.Conflict{Kind: kind, Process: "A"}, 0)
			require.Equal(t, "A sent SET at lock.go:1.", SourceLines(trace.Trace{set, end}), kind)
			require.Equal(t, "A sent SET at lock.go:1.", SourceLines(trace.Trace{set, entered, end}), kind)
			require.Equal(t, "A sent GET at lock.go:2.", SourceLines(trace.Trace{set, entered, command("A", "get", "lock.go:2"), end}), kind)
		}
	}

	// In these conflicts, the owner is the victim.
	for _, kind := range []trace.ConflictKind{trace.KeyOverwritten, trace.KeyDeleted, trace.LeaseChanged} {
		end := command("B", "eval", "lock.go:9")
		end.SetConflict(trace.Conflict{Kind: kind, Process: "A"}, 0)
		require.Equal(t, "B sent a script at lock.go:9.", SourceLines(trace.Trace{set, entered, end}), kind)
	}
}

func TestProlongedLeaseHasItsSendersSourceLine(t *testing.T) {
	command := func(process, name, source string, ends time.Duration) trace.Event {
		return trace.Event{Kind: trace.Carried, Actor: process, Command: trace.Command{Name: name}, Source: source, Owner: "A", Ends: ends}
	}
	const byOwner, byOther = "A sent SET at lock.go:1.", "B sent PEXPIRE at lock.go:2."
	for name, c := range map[string]struct {
		ends       time.Duration
		afterCrash trace.Trace
		want       string
	}{
		"prolonged":         {10, trace.Trace{command("B", "pexpire", "lock.go:2", 11)}, byOther},
		"noticed later":     {10, trace.Trace{command("B", "pexpire", "lock.go:2", 11), command("C", "set", "lock.go:1", 11)}, byOther},
		"in a pipeline":     {10, trace.Trace{command("B", "setnx", "lock.go:2", 10), command("B", "pexpire", "lock.go:2", 11)}, byOther},
		"made permanent":    {10, trace.Trace{command("B", "persist", "lock.go:2", 0)}, "B sent PERSIST at lock.go:2."},
		"unchanged":         {99, trace.Trace{command("B", "pexpire", "lock.go:2", 99)}, byOwner},
		"shortened":         {99, trace.Trace{command("B", "pexpire", "lock.go:2", 11)}, byOwner},
		"missing TTL added": {0, trace.Trace{command("B", "pexpire", "lock.go:2", 11)}, byOwner},
	} {
		for _, kind := range []trace.ConflictKind{trace.OutlivesOwner, trace.HeldByDead} {
			run := trace.Trace{command("A", "set", "lock.go:1", c.ends), {Kind: trace.Crashed, Actor: "A", Owner: "A", Ends: c.ends}}
			run = append(run, c.afterCrash...)
			run[len(run)-1].SetConflict(trace.Conflict{Kind: kind, Process: "A"}, 1)
			require.Equal(t, c.want, SourceLines(run), "%s, %s", name, kind)
		}
	}
}

func TestSourceLinesNameTheMarkedCommandOfAPipeline(t *testing.T) {
	var pipeline trace.Trace
	for _, name := range []string{"setnx", "pexpire", "del"} {
		e := trace.Event{Kind: trace.Carried, Actor: "B", Command: trace.Command{Name: name}, Source: "lock.go:2"}
		marked := e
		marked.SetConflict(trace.Conflict{Kind: trace.LeaseChanged, Process: "A"}, 0)
		require.Equal(t, "B sent "+strings.ToUpper(name)+" at lock.go:2.", SourceLines(append(pipeline, marked)))
		pipeline = append(pipeline, e)
	}
	require.Equal(t, "B sent SETNX at lock.go:2.", SourceLines(pipeline))
}

func TestChineseTextIsWrapped(t *testing.T) {
	require.Equal(t, 12, Width("锁 lock 锁。")) // 2+1+4+1+4
	require.Equal(t, "锁到期了，\nB 拿到它。\n", Fill(10, "锁到期了，B 拿到它。"))
	require.Equal(t, "- 用 SET\n  命令\n", Fill(9, "- 用 SET 命令"))
	require.Equal(t, "a “锁”\n", Fill(10, "a “锁”"))
	require.Equal(t, "四个\n字。\n", Fill(7, "四个字。"), "no line begins with a full stop")
}

// The game draws its timeline in the lock's own process, so the parent only sees the pieces of an address.
func TestTimelineMasksAPasswordBeforeItCutsOrWraps(t *testing.T) {
	for _, length := range []int{1, 10, 100} {
		address := "redis://:" + strings.Repeat("Qz", length) + "@host:6379"
		run := trace.Trace{
			{Kind: trace.Failed, Actor: "A", Call: "Unlock", Error: "cannot reach " + address},
			{Kind: trace.Carried, Actor: "B", Command: trace.Command{Name: "get", Reply: trace.Reply{Text: address}}},
			{Kind: trace.Carried, Actor: "B", Command: trace.Command{Name: "sadd", Args: []string{"servers", address}}},
		}
		for _, timeline := range []string{Lanes(run), RawLanes(run), Rows(run, columns)} {
			require.NotContains(t, timeline, "Qz")
			require.Contains(t, timeline, "xxxxx")
		}
	}
}

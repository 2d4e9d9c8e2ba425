package drawing

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/trace"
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

func TestChineseTextIsWrapped(t *testing.T) {
	require.Equal(t, 12, Width("锁 lock 锁。")) // 2+1+4+1+4
	require.Equal(t, "锁到期了，\nB 拿到它。\n", Fill(10, "锁到期了，B 拿到它。"))
	require.Equal(t, "- 用 SET\n  命令\n", Fill(9, "- 用 SET 命令"))
	require.Equal(t, "a “锁”\n", Fill(10, "a “锁”"))
	require.Equal(t, "四个\n字。\n", Fill(7, "四个字。"), "no line begins with a full stop")
}

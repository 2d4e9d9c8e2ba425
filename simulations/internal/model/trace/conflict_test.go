package trace_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

// Programs written against the first release read the deprecated Mark.
func TestMarkKeepsItsValue(t *testing.T) {
	for kind, mark := range map[trace.ConflictKind]string{
		trace.KeyOverwritten:  "<- was B's",
		trace.KeyDeleted:      "<- was B's",
		trace.LeaseChanged:    "<- is B's",
		trace.ShortLease:      "<- too early",
		trace.Overlap:         "<- so is B",
		trace.NeverAcquired:   "<- not its own",
		trace.LossNotReported: "<- not told",
		trace.FalseLoss:       "<- it is not",
		trace.OwnKey:          "<- its own",
		trace.HeldByDead:      "<- dead",
		trace.OutlivesOwner:   "<- too long",
		trace.NotReleased:     "<- left behind",
		trace.NeverExpires:    "<- for ever",
		trace.ReleaseDenied:   "<- it was",
		trace.WaitTooLong:     "<- too late",
		trace.StillWaiting:    "<- waits on",
		trace.GaveUpEarly:     "<- too early",
		trace.FreeTooLong:     "<- too late",
		trace.EndlessCall:     "<- and on",
		trace.SendsAfterEnd:   "<- still",
		trace.StaleWrite:      "<- too old",
	} {
		var e trace.Event
		e.SetConflict(trace.Conflict{Kind: kind, Process: "B"}, 3)
		require.Equal(t, mark, e.Mark)
		require.Equal(t, 3, e.Against)
	}
	require.Equal(t, "forever", trace.Conflict{Kind: trace.NeverExpires}.String())
	require.Empty(t, trace.Event{}.Conflict.String())
}

// The mark can stand in another process's row.
func TestOwnKeyNamesTheOwner(t *testing.T) {
	require.Equal(t, "A's own", trace.Conflict{Kind: trace.OwnKey, Process: "A"}.String())
}

package trace_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

func TestConflictInWords(t *testing.T) {
	require.Equal(t, "was B's", trace.Conflict{Kind: trace.KeyDeleted, Process: "B"}.String())
	require.Equal(t, "forever", trace.Conflict{Kind: trace.NeverExpires}.String())
	require.Empty(t, trace.Event{}.Conflict.String())
}

// The mark can stand in another process's row.
func TestOwnKeyNamesTheOwner(t *testing.T) {
	require.Equal(t, "A's own", trace.Conflict{Kind: trace.OwnKey, Process: "A"}.String())
}

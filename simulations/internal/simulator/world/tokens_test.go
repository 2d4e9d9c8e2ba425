package world

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// A token can be an argument of its own, or the end of a key.
func TestTokensAreLabelledWithTheirOwner(t *testing.T) {
	const text = "0f8fad5bd9cb469fa16570867728950e"
	for _, argument := range []string{text, "latch:lock:{order}:" + text} {
		w := &World{lockName: "order", tokens: map[string]sentToken{}}
		w.registerTokens(&Actor{Name: "A"}, redis.NewCmd(t.Context(), "eval", "return 1", 1, argument, "lock:{order}:waiting-processes"))
		require.Len(t, w.tokens, 1)
		require.Equal(t, "lock:{order}:A's", w.labelToken("lock:{order}:"+text))
		require.Equal(t, "lock:{order}", w.labelToken("lock:{order}"))
	}
}

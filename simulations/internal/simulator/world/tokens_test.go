package world

import (
	"os"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// A token can be an argument of its own, or the end of a key.
func TestTokensAreLabelledWithTheirOwner(t *testing.T) {
	for _, text := range []string{"0f8fad5bd9cb469fa16570867728950e", "1y2p0ij32e8e7", "fK9xpQz3LkA"} {
		requireLabelled(t, text)
	}
}

func requireLabelled(t *testing.T, text string) {
	for _, argument := range []string{text, "latch:lock:{order}:" + text} {
		w := &World{lockName: "order", tokens: map[string]sentToken{}}
		w.registerTokens(&Actor{Name: "A"}, redis.NewCmd(t.Context(), "eval", "return 1", 1, argument, "lock:{order}:waiting-processes"))
		require.Len(t, w.tokens, 1)
		require.Equal(t, "lock:{order}:A's", w.labelToken("lock:{order}:"+text))
		require.Equal(t, "lock:{order}", w.labelToken("lock:{order}"))
	}
}

func TestOnlyRandomRepliesAreShownAsTokens(t *testing.T) {
	for reply, want := range map[string]string{
		"fK9xpQz3LkA": "a token", "1y2p0ij32e8e7": "a token",
		"unavailable": "unavailable", `{"count":1}`: `{"count":1}`, "10000000000": "10000000000",
	} {
		require.Equal(t, want, labels{&World{}}.Reply(nil, reply))
	}
}

// Saved schedules depend on these sort keys, so a new comment in one of the lab's scripts must not change them.
func TestOnlyTheLabsScriptsHaveAFixedPlace(t *testing.T) {
	sortKey := func(args ...any) string { return labels{}.SortKey(redis.NewCmd(t.Context(), args...)) }
	text, err := os.ReadFile("../../../../stage4_blocking/unlock.lua")
	require.NoError(t, err)
	require.Equal(t, "b228", sortKey("evalsha", redis.NewScript(string(text)).Hash(), 0))

	const usersScript = "return 1"
	hash := redis.NewScript(usersScript).Hash()
	require.Equal(t, hash, sortKey("evalsha", hash, 0))
	require.Equal(t, usersScript, sortKey("eval", usersScript, 0))
	require.Equal(t, "lock:{order}", sortKey("get", "lock:{order}"))
}

package setnx

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The go-redis version in go.mod has no MultiDBClient, so this test uses type
// names instead of clients. The other locks share the function under test.
func TestClientsThatChooseTheirServer(t *testing.T) {
	const goRedis = "github.com/redis/go-redis/v9"
	for name, want := range map[string]bool{"Ring": true, "MultiDBClient": true, "Client": false, "ClusterClient": false} {
		require.Equal(t, want, choosesItsServer(goRedis, name), name)
		require.False(t, choosesItsServer("example.com/redis", name), name)
	}
}

package bubble_test

import (
	"context"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/bubble"
)

// node is a lock that can keep its client in any field.
type node struct {
	next   *node
	client any
	byName map[string]any
	list   []redis.Scripter
	run    context.Context
	since  time.Time
	pair   [2]struct{ redis.Cmdable }
}

func TestOwnClient(t *testing.T) {
	newServer := func() string { return miniredis.RunT(t).Addr() }
	address, other := newServer(), newServer()
	first, last := min(address, other), max(address, other)
	ours := redis.NewClient(&redis.Options{Addr: newServer()})
	own := redis.NewClient(&redis.Options{Addr: address})
	cluster := redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{last, first}})
	ring := redis.NewRing(&redis.RingOptions{Addrs: map[string]string{"one": other}})
	sentinel := redis.NewSentinelClient(&redis.Options{Addr: other})
	for _, c := range []interface{ Close() error }{ours, own, cluster, ring, sentinel} {
		defer c.Close()
	}
	pair := node{}
	pair.pair[1].Cmdable = own
	cycle := &node{run: t.Context(), since: time.Now()}
	cycle.next = &node{next: cycle, list: []redis.Scripter{ours, own}}

	const prefix = "the lock opens its own connection to "
	for name, c := range map[string]struct {
		lock any
		want string
	}{
		"nothing":              {nil, ""},
		"no lock":              {(*node)(nil), ""},
		"ours":                 {&node{client: ours}, ""},
		"ours, in wrappers":    {&node{client: ours.WithTimeout(time.Second), list: []redis.Scripter{ours.Conn()}}, ""},
		"a client":             {&node{client: own}, prefix + address},
		"its copy":             {&node{client: own.WithTimeout(time.Second)}, prefix + address},
		"a client by value":    {&struct{ redis.Client }{*own}, prefix + address},
		"a zero client":        {&struct{ redis.Client }{}, ""},
		"in a map":             {&node{byName: map[string]any{"redis": own}}, prefix + address},
		"in an array":          {pair, prefix + address},
		"in a list in a cycle": {cycle, prefix + address},
		"ClusterClient":        {&node{client: cluster}, prefix + first + ", " + last},
		"Ring":                 {&node{client: ring}, prefix + other},
		"SentinelClient":       {&node{client: sentinel}, prefix + other},
	} {
		require.Equal(t, c.want, bubble.OwnClient(c.lock, ours), name)
	}
	require.Empty(t, bubble.OwnClient(&node{client: cluster, byName: map[string]any{"ring": ring}}, cluster, ring))
}

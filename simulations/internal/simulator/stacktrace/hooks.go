package stacktrace

import (
	"slices"
	"strings"
)

// BypassesHooks reports whether a stack, taken in a redis.Limiter, sends a command that no hook of the lab has seen. Before
// go-redis 9.24, a copy of a client from WithTimeout loses the hooks but keeps the Limiter.
//
// A subscription doesn't count. It never passes through the hooks, but newer clients ask the Limiter before it connects.
func BypassesHooks(stack []Frame) bool {
	return !slices.ContainsFunc(stack, func(f Frame) bool {
		return strings.Contains(f.File, "/clienthook/") || strings.Contains(f.Function, "/go-redis/v9.(*PubSub).")
	})
}

//go:build !unix

package realredis

import (
	"testing"

	"github.com/redis/go-redis/v9"
)

const needsUnix = "starting a redis-server needs a Unix system"

// Server lets tests that call Start compile on this system. Start never returns one.
type Server struct{}

// Start skips t: starting a redis-server needs a Unix system.
func Start(t *testing.T, args ...string) *Server {
	t.Helper()
	t.Skip(needsUnix)
	return nil
}

// Addr panics, because there is no server.
func (*Server) Addr() string { panic(needsUnix) }

// Client panics, because there is no server.
func (*Server) Client(...func(*redis.Options)) *redis.Client { panic(needsUnix) }

// StartIfInstalled returns nil: starting a redis-server needs a Unix system.
func StartIfInstalled(*testing.T) *Redis { return nil }

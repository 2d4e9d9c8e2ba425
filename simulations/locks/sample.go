package locks

import (
	"context"
	"net"
	"slices"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"
)

// Sample returns a lock for type assertions only.
func (s Subject) Sample() Locker {
	lock, _ := s.SampleAndClient()
	return lock
}

// SampleAndClient is Sample that also returns the client that the lock has got, which is closed. New may send
// commands, for example to load a script.
func (s Subject) SampleAndClient() (sample Locker, client redis.UniversalClient) {
	if s.As != nil { // the variables of its package may have the client of an earlier run
		s = s.As(0)
	}
	WithRedis(func(connect func() redis.UniversalClient) {
		client = connect()
		sample = s.Holder(slices.Repeat([]redis.UniversalClient{client}, s.Servers()), "any")
	})
	return sample, client
}

// WithRedis calls f with an empty Redis in this process. It closes all clients afterwards. Keys do not expire.
func WithRedis(f func(connect func() redis.UniversalClient)) {
	server := miniredis.NewMiniRedis()
	defer server.Close()
	var clients []*redis.Client
	defer func() {
		for _, client := range clients {
			_ = client.Close()
		}
	}()
	f(func() redis.UniversalClient {
		client := redis.NewClient(&redis.Options{
			Addr:                     "127.0.0.1:0", // never dialled; an IP needs no look-up, and no server has port 0
			Dialer:                   func(context.Context, string, string) (net.Conn, error) { return server.Dial() },
			MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled},
		})
		clients = append(clients, client)
		return client
	})
}

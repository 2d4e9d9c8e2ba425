//go:build unix

package realredis

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/redis/go-redis/v9"
)

// Pair is a primary and its replica. Its clients connect to the one that is the primary at that time.
type Pair struct {
	Primary, Replica *Server // their roles before Failover

	primary atomic.Pointer[Server] // at present
}

// StartPair starts a primary and a replica, both with args, and waits until replication works.
func StartPair(t *testing.T, args ...string) *Pair {
	t.Helper()
	p := &Pair{Primary: Start(t, args...)}
	p.Replica = startReplica(t, p.Primary, args...)
	p.primary.Store(p.Primary)
	return p
}

func startReplica(t *testing.T, primary *Server, args ...string) *Server {
	t.Helper()
	s := Start(t, append(args, "--replicaof", "127.0.0.1", fmt.Sprint(primary.Port))...)
	s.await(info("replication"), "master_link_status:up")
	return s
}

// Client returns a new client. The caller closes it.
func (p *Pair) Client() redis.UniversalClient {
	return redis.NewClient(&redis.Options{
		Addr: p.Primary.Addr(),
		Dialer: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return (&net.Dialer{}).DialContext(ctx, network, p.primary.Load().Addr())
		},
		MaxRetries: -1, DialerRetries: 1,
	})
}

// Detach stops replication, whatever the key.
func (p *Pair) Detach(string) { detach(p.Primary, p.Replica) }

// Failover kills the primary, and promotes the replica.
func (p *Pair) Failover() {
	p.Primary.Kill()
	p.Replica.Continue()
	p.Replica.do("REPLICAOF", "NO", "ONE")
	p.primary.Store(p.Replica)
}

// detach stops replication. It also closes the connection: the replica would find later writes in its
// buffer.
func detach(primary, replica *Server) {
	replica.Pause()
	primary.do("CLIENT", "KILL", "TYPE", "replica")
}

// Sentinel is a primary, its replica, and three sentinels that monitor them.
type Sentinel struct {
	Primary, Replica *Server
	Sentinels        []*Server

	t *testing.T
}

const masterName = "m"

// StartSentinel starts all five servers, and returns when the sentinels know each other and the replica.
func StartSentinel(t *testing.T) *Sentinel {
	t.Helper()
	s, replicas := startSentinelWith(t, 1)
	s.Replica = replicas[0]
	return s
}

// startSentinelWith starts n replicas, and passes args to them and to the primary. It doesn't set the field Replica.
func startSentinelWith(t *testing.T, n int, args ...string) (s *Sentinel, replicas []*Server) {
	t.Helper()
	s = &Sentinel{t: t, Primary: Start(t, args...)}
	for range n {
		replicas = append(replicas, startReplica(t, s.Primary, args...))
	}
	for range 3 {
		s.Sentinels = append(s.Sentinels, startSentinel(t, s.Primary))
	}
	for _, sentinel := range s.Sentinels {
		sentinel.await(info("sentinel"), fmt.Sprintf("status=ok,address=%s,slaves=%d,sentinels=3", s.Primary.Addr(), n))
	}
	return s, replicas
}

// startSentinel also writes the configuration file, which a sentinel needs to save its state.
func startSentinel(t *testing.T, primary *Server) *Server {
	t.Helper()
	return start(t, redis.Options{}, func(port int, dir string) []string {
		file := filepath.Join(dir, "sentinel.conf")
		must(t, os.WriteFile(file, fmt.Appendf(nil, `port %d
bind 127.0.0.1
dir %s
sentinel monitor %[3]s 127.0.0.1 %[4]d 2
sentinel down-after-milliseconds %[3]s 1000
sentinel failover-timeout %[3]s 3000
`, port, dir, masterName, primary.Port), 0o600))
		return []string{file, "--sentinel"}
	})
}

// Client returns a new client, which finds the primary through the sentinels. The caller closes it.
func (s *Sentinel) Client() redis.UniversalClient {
	var addrs []string
	for _, sentinel := range s.Sentinels {
		addrs = append(addrs, sentinel.Addr())
	}
	return redis.NewFailoverClient(&redis.FailoverOptions{MasterName: masterName, SentinelAddrs: addrs, MaxRetries: -1})
}

// Detach stops replication, whatever the key.
func (s *Sentinel) Detach(string) { detach(s.Primary, s.Replica) }

// Failover kills the primary, and returns when the sentinels have promoted the replica. This takes some
// seconds.
func (s *Sentinel) Failover() {
	s.Primary.Kill()
	s.Replica.Continue()
	s.Replica.await(info("replication"), "role:master")
	client := s.Client()
	defer client.Close()
	acceptsWrites := func() bool { return client.Persist(context.Background(), "lock:{lab-no-such-key}").Err() == nil }
	mustSoon(s.t, acceptsWrites, "no server accepts writes")
}

//go:build unix

package realredis

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// Cluster is a Redis Cluster of three primaries, with no replicas or one for each.
type Cluster struct {
	Primaries, Replicas []*Server

	failing int           // index of the primary whose replica was detached
	moved   map[int64]int // index of the primary that a slot was moved to
}

// lastSlot returns the last of the 16384 hash slots that belongs to the ith primary.
func lastSlot(i int) int { return (i+1)*16384/3 - 1 }

// StartCluster starts a Cluster, and returns when all its servers know each other.
func StartCluster(t *testing.T, replicas bool) *Cluster {
	t.Helper()
	c := &Cluster{moved: map[int64]int{}}
	start := func() *Server {
		return Start(t, "--cluster-enabled", "yes", "--cluster-config-file", "nodes.conf", "--cluster-node-timeout", "1000")
	}
	for i := range 3 {
		s := start()
		c.Primaries = append(c.Primaries, s)
		s.do("CLUSTER", "ADDSLOTSRANGE", lastSlot(i-1)+1, lastSlot(i))
		s.do("CLUSTER", "SET-CONFIG-EPOCH", i+1)
	}
	if replicas {
		for range 3 {
			c.Replicas = append(c.Replicas, start())
		}
	}
	all := append(append([]*Server{}, c.Primaries...), c.Replicas...)
	for _, s := range all[1:] {
		s.do("CLUSTER", "MEET", "127.0.0.1", c.Primaries[0].Port)
	}
	for _, s := range all {
		s.await(clusterInfo, "cluster_state:ok", fmt.Sprintf("cluster_known_nodes:%d\r\n", len(all)))
	}
	for i, s := range c.Replicas {
		s.do("CLUSTER", "REPLICATE", c.Primaries[i].do("CLUSTER", "MYID"))
	}
	for _, s := range c.Replicas {
		s.await(info("replication"), "master_link_status:up")
	}
	for _, s := range all {
		client := s.Client()
		defer client.Close()
		mustSoon(t, func() bool {
			return strings.Count(client.ClusterNodes(context.Background()).Val(), "slave") == len(c.Replicas)
		}, "a replica is not known")
	}
	return c
}

var clusterInfo = []any{"CLUSTER", "INFO"}

// Client returns a new client of the Cluster. The caller closes it. By default, go-redis would send commands
// to a dead primary for up to another minute.
func (c *Cluster) Client() redis.UniversalClient {
	var addrs []string
	for _, s := range c.Primaries {
		addrs = append(addrs, s.Addr())
	}
	return redis.NewClusterClient(&redis.ClusterOptions{Addrs: addrs, ClusterStateReloadInterval: 500 * time.Millisecond})
}

// BeginMove begins to move the slot of a key to the next primary. finish moves the keys, and ends it.
func (c *Cluster) BeginMove(key string) (finish func()) {
	slot, from := c.primaryOf(key)
	c.moved[slot] = (from + 1) % len(c.Primaries)
	source, to := c.Primaries[from], c.Primaries[c.moved[slot]]
	to.do("CLUSTER", "SETSLOT", slot, "IMPORTING", source.do("CLUSTER", "MYID"))
	source.do("CLUSTER", "SETSLOT", slot, "MIGRATING", to.do("CLUSTER", "MYID"))
	return func() {
		for _, key := range source.do("CLUSTER", "GETKEYSINSLOT", slot, 100).([]any) {
			source.do("MIGRATE", "127.0.0.1", to.Port, key, 0, 5000)
		}
		for _, s := range append([]*Server{to, source}, c.Primaries...) {
			s.do("CLUSTER", "SETSLOT", slot, "NODE", to.do("CLUSTER", "MYID"))
		}
	}
}

// primaryOf returns the slot of a key, and the index of the primary that has it.
func (c *Cluster) primaryOf(key string) (slot int64, primary int) {
	slot = c.Primaries[0].do("CLUSTER", "KEYSLOT", key).(int64)
	if moved, ok := c.moved[slot]; ok {
		return slot, moved
	}
	for int(slot) > lastSlot(primary) {
		primary++
	}
	return slot, primary
}

// Detach stops replication from the primary that has the key.
func (c *Cluster) Detach(key string) {
	_, c.failing = c.primaryOf(key)
	detach(c.Primaries[c.failing], c.Replicas[c.failing])
}

// Failover kills that primary, and returns when the other primaries have promoted its replica. This takes
// some seconds.
func (c *Cluster) Failover() {
	c.Primaries[c.failing].Kill()
	replica := c.Replicas[c.failing]
	replica.Continue()
	replica.await(info("replication"), "role:master")
	for i, s := range c.Primaries {
		if i != c.failing {
			s.await(clusterInfo, "cluster_state:ok")
		}
	}
	replica.await(clusterInfo, "cluster_state:ok")
}

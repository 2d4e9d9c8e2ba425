package world

import (
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
)

// Redis is a server: how clients reach it, what it holds, and its faults.
type Redis interface {
	// Connect returns a new client for one process. The client must not retry by itself.
	Connect() redis.UniversalClient
	// Heard are the messages that the subscriptions of such a client have received, in order.
	Heard(client redis.UniversalClient) []string
	// Carry executes a command, or a pipeline, by calling send.
	Carry(cmds []redis.Cmder, send func() error) error
	oracle.Redis
	// Lacks is a command that a client has sent and this server cannot execute as others do; "": none.
	Lacks() string
	// Told counts commands with which one client can reach another, or learn of it, without any key.
	Told() int
	// Dump is everything that the server holds, with the time that each key has left, as text.
	Dump() string

	Detach() // stops the replication
	Failover()
	Crash()
	Restart()
	JumpClock(d time.Duration)
	LoseKey(key string)
	Close()
}

// Node is one server of a world. The servers of a quorum are independent of each other.
type Node struct {
	Redis
	world *World
	index int
	name  string // "" if it is the only one
}

// Detach stops the replication: the node's replica receives no more writes.
func (n *Node) Detach() {
	n.world.oracle.Record(nil, trace.Event{Kind: trace.Detached, Node: n.name})
	n.Redis.Detach()
}

// Failover ends the primary. Its replica takes over with what it has received.
func (n *Node) Failover() { n.applyFault(trace.Event{Kind: trace.FailedOver}, n.Redis.Failover) }

// Crash ends the server, and clients cannot connect until Restart.
func (n *Node) Crash() { n.applyFault(trace.Event{Kind: trace.NodeCrashed}, n.Redis.Crash) }

// Restart starts the server again, empty: it had saved nothing to disk.
func (n *Node) Restart() { n.applyFault(trace.Event{Kind: trace.NodeRestarts}, n.Redis.Restart) }

// JumpClock moves the clock of the server ahead by d.
func (n *Node) JumpClock(d time.Duration) {
	n.applyFault(trace.Event{Kind: trace.ClockJumped, Jump: d}, func() { n.Redis.JumpClock(n.world.clock.Scaled(d)) })
}

// LoseKey deletes the lock's key on every server and returns its name. Connections and all other keys stay, so the servers
// may be the user's own.
func (w *World) LoseKey() (key string) {
	w.oracle.Observe(nil)
	for _, n := range w.Redis {
		n.LoseKey(w.lockKey)
	}
	w.oracle.KeyLost()
	return w.lockKey
}

// applyFault changes the server, and has the oracle check what that leaves of the lock.
func (n *Node) applyFault(event trace.Event, fault func()) {
	n.world.oracle.Observe(nil)
	fault()
	n.world.runtime.WaitUntilIdle() // clients notice that their connection is closed
	event.Node = n.name
	n.world.oracle.ServerFault(n.index, event)
}

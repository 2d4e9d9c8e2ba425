package quorum

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"
)

//go:embed lock.lua
var lockSource string
var lock = redis.NewScript(lockSource)

//go:embed unlock.lua
var unlockSource string
var unlock = redis.NewScript(unlockSource)

//go:embed extend.lua
var extendSource string
var extend = redis.NewScript(extendSource)

// ErrNoAnswer is returned when a node did not reply in time.
var ErrNoAnswer = errors.New("lock: no answer in time")

// node is one Redis server. It receives one command at a time, so that a release cannot
// overtake the request before it.
type node struct {
	index    int
	client   redis.UniversalClient
	inFlight chan struct{} // full while a command is running
}

// vote is the reply of one node.
type vote struct {
	node int
	yes  bool
	err  error
}

// votes are the counted replies.
type votes struct {
	yes, no int
	err     error // of all other nodes
	closed  int   // how many of those have a closed client
}

// replyLimit is the time in which a node has to reply: a tenth of the lease, and a second at most,
// so that a node that is down does not delay the others. redis.io recommends an even shorter time.
func (le *lease) replyLimit() time.Duration { return min(le.ttl/10, time.Second) }

// request asks all nodes for the lock, and returns as soon as a majority has granted it. The
// other requests then continue, even if ctx ends, until their time limit or lease.endRequests.
func (l *Lock) request(ctx context.Context, lease *lease) votes {
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), lease.replyLimit())
	lease.endRequests = cancel
	detach := context.AfterFunc(ctx, cancel)
	defer detach()
	return l.count(limited, l.send(limited, lease, lock), l.granted)
}

// runOnAll runs a script on all nodes at once, and counts the replies that arrive in time.
func (l *Lock) runOnAll(ctx context.Context, lease *lease, script *redis.Script) votes {
	ctx, cancel := context.WithTimeout(ctx, lease.replyLimit())
	defer cancel()
	return l.count(ctx, l.send(ctx, lease, script), func(votes) bool { return false })
}

// release deletes the key where it has our token, and waits for the replies of a majority. It has
// no time limit, because after a pause of the process all nodes would seem too slow.
func (l *Lock) release(ctx context.Context, lease *lease) votes {
	majority := func(v votes) bool { return max(v.yes, v.no) >= l.quorum() }
	return l.count(ctx, l.send(ctx, lease, unlock), majority)
}

// send starts a script on every node, and returns the channel of their votes.
func (l *Lock) send(ctx context.Context, lease *lease, script *redis.Script) <-chan vote {
	replies := make(chan vote, len(l.nodes))
	for i, n := range l.nodes {
		go func() {
			v := vote{node: i, err: ErrNoAnswer}
			defer func() { replies <- v }() // even if this goroutine exits in run
			v.yes, v.err = n.run(ctx, script, key(l.name), lease)
		}()
	}
	return replies
}

// run waits until the node's previous command is finished or ctx ends, and then runs the script.
// A release waits even if ctx ends, and then has its own time limit. It is not sent to a node
// that was never contacted for this lease.
func (n *node) run(ctx context.Context, script *redis.Script, key string, lease *lease) (bool, error) {
	contacted := &lease.contacted[n.index]
	if script == unlock {
		if !contacted.Load() {
			return false, nil
		}
		ctx = context.WithoutCancel(ctx)
	}
	select {
	case n.inFlight <- struct{}{}:
		defer func() { <-n.inFlight }()
	case <-ctx.Done():
		return false, ErrNoAnswer
	}
	contacted.Store(true) // before the check of ctx: a release ends ctx first, and then loads this
	if ctx.Err() != nil {
		return false, ErrNoAnswer
	}
	if script == unlock {
		limited, cancel := context.WithTimeout(ctx, max(lease.ttl, time.Second))
		defer cancel()
		ctx = limited
	}
	return script.Run(ctx, n.client, []string{key}, lease.token, lease.ttl.Milliseconds()).Bool()
}

// count returns when all nodes have replied, the votes are enough, or ctx ends.
func (l *Lock) count(ctx context.Context, replies <-chan vote, enough func(votes) bool) (total votes) {
	errs := make([]error, len(l.nodes))
	for i := range errs {
		errs[i] = ErrNoAnswer
	}
	for pending := len(l.nodes); pending > 0 && !enough(total); pending-- {
		select {
		case v := <-replies:
			errs[v.node] = v.err
			switch {
			case errors.Is(v.err, redis.ErrClosed):
				total.closed++
			case v.err != nil:
			case v.yes:
				total.yes++
			default:
				total.no++
			}
		case <-ctx.Done():
			pending = 0
		}
	}
	for i, err := range errs {
		if err != nil {
			total.err = errors.Join(total.err, fmt.Errorf("node %d: %w", i+1, err))
		}
	}
	return total
}

func (l *Lock) quorum() int { return len(l.nodes)/2 + 1 }

// granted reports a majority of yes; denied reports so many no that a majority of yes is impossible.
func (l *Lock) granted(v votes) bool { return v.yes >= l.quorum() }
func (l *Lock) denied(v votes) bool  { return v.no > len(l.nodes)-l.quorum() }

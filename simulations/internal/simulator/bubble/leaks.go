package bubble

import (
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// leaks explains what the lock left behind in a bubble that has ended, or returns nil. Goroutines
// remain only if the bubble ended in a deadlock.
func (r *run) leaks(deadlocked bool) *Problem {
	var startedByNew []string
	var stuckCalls, leaked []mistake
	var disconnected []mistake // subscriptions that the lock may have been about to close
	for _, s := range r.subscriptions {
		if s.disconnected {
			disconnected = append(disconnected, s.leftOpen())
		} else {
			leaked = append(leaked, s.leftOpen())
		}
	}
	goroutines := 0
	if deadlocked {
		subscriptionFound := len(leaked) > 0
		for _, g := range r.guard.Goroutines() {
			at, inLock := stacktrace.InLock(g.Frames)
			creator, leak := g.CreatedBy, i18n.Text("%s leaves a goroutine behind, started at %s")
			if passed, ok := stacktrace.PassedToGroup(g); ok {
				creator, leak = passed, i18n.Text("%s leaves a goroutine behind, which is still at %s")
			}
			createdByLock := stacktrace.OwnerOf(creator) == stacktrace.Lock
			switch {
			case createdByLock && isNew(creator):
				startedByNew = append(startedByNew, i18n.Sprintf("New starts a goroutine that never ends, at %s", creator))
			case createdByLock:
				goroutines++
				leaked = append(leaked, did(leak, creator))
			case inLock:
				place := i18n.Sprintf("%s:%d, in %s", path.Base(at.File), at.Line, stacktrace.ShortName(at.Function))
				stuckCalls = append(stuckCalls, did(i18n.Text("%s never returns from %s"), place))
			case !subscriptionFound && strings.Contains(g.Text, stacktrace.ClientLibrary+"v9.(*channel)"):
				leaked = append(leaked, append(disconnected, Origin{}.leftOpen())[0])
			}
		}
	}
	var problem *Problem
	switch {
	case len(stuckCalls) > 0: // everything else may be waiting for that call
		problem = fault(cause.NeverReturns, stuckCalls...)
	case len(leaked) > 0 && r.returned:
		problem = fault(cause.Leak, leaked...)
		problem.Leaks, problem.Goroutines = len(leaked), goroutines
	case len(startedByNew) > 0 && r.returned: // no fault: it may serve the whole program
		problem = &Problem{Cause: cause.GoroutineOfNew, Text: join(sortedOnce(startedByNew))}
	default:
		return nil
	}
	problem.Left = true
	return problem
}

// isNew reports whether a frame is in a function New or in a closure of one.
func isNew(f stacktrace.Frame) bool { return strings.Contains(f.Function+".", ".New.") }

// Origin is the stack that opened a connection. A subscription needs it, because the client's
// goroutines that serve it have no line of the lock on their stacks.
type Origin [32]uintptr

// subscription is one whose connection has ended, although the lock has not closed it.
type subscription struct {
	Origin
	disconnected bool // its connection was lost, and the lock may still close the subscription
}

// Client is the state that all connections of one client share.
type Client struct{ closing atomic.Bool }

// Opened returns the origin of a new connection. Call it in the goroutine that opens the connection.
func (c *Client) Opened() Origin {
	var opened Origin
	runtime.Callers(2, opened[:])
	if opened.calledFrom("(*PubSub).reconnect") {
		if r := currentRun(); r != nil {
			return r.reconnected(opened)
		}
	}
	return opened
}

// Closed records that the calling goroutine closes a connection. If the client closes the connection
// of a subscription, the lock has left the subscription behind. The subscription's own goroutine may
// be faster and report a lost connection; closing tells these cases apart, because a client closes its
// other connections first.
func (c *Client) Closed(opened Origin) {
	var closed Origin
	runtime.Callers(2, closed[:])
	reconnects := closed.calledFrom("(*PubSub).reconnect")
	switch {
	case closed.calledFrom("(*ConnPool).Close"):
		c.closing.Store(true)
	case reconnects, closed.calledFrom("(*PubSubPool).Close"):
		if r := currentRun(); r != nil {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.subscriptions = append(r.subscriptions, subscription{opened, reconnects && !c.closing.Load()})
		}
	}
}

// reconnected removes the last lost subscription, because it continues on a new connection, and
// returns its origin.
func (r *run) reconnected(opened Origin) Origin {
	r.mu.Lock()
	defer r.mu.Unlock()
	if last := len(r.subscriptions) - 1; last >= 0 {
		opened = r.subscriptions[last].Origin
		r.subscriptions = r.subscriptions[:last]
	}
	return opened
}

// calledFrom reports whether a function, or a closure in it, is on the stack. It caches the result:
// there are few different stacks, and resolving one takes longer than a command.
func (o Origin) calledFrom(function string) bool {
	type key struct {
		Origin
		function string
	}
	if cached, ok := calledFromCache.Load(key{o, function}); ok {
		return cached.(bool)
	}
	found := slices.ContainsFunc(stacktrace.Callers(o[:]), func(f stacktrace.Frame) bool {
		outer, _, _ := strings.Cut(f.Function, ".func")
		return strings.HasSuffix(outer, function)
	})
	calledFromCache.Store(key{o, function}, found)
	return found
}

var calledFromCache sync.Map

// String explains that a subscription of this origin was left behind.
func (o Origin) String() string { return o.leftOpen().String() }

func (o Origin) leftOpen() mistake {
	if at, inLock := stacktrace.InLock(stacktrace.Callers(o[:])); inLock {
		return did(i18n.Text("%s leaves a subscription open, created at %s"), at)
	}
	return did(i18n.Text("%s leaves a subscription open"))
}

package oracle

import (
	"slices"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/locks"
)

// An OrphanExcuse says when a key may stay until its TTL without breaking NoOrphan. Each one includes those before it.
type OrphanExcuse int

const (
	NoExcuse           OrphanExcuse = iota
	AfterLostReply                  // the key's owner has lost a reply, even if its client has resent the command
	AfterFailedTryLock              // the key's owner was never told that it holds the lock
)

// ExcuseOf returns the excuse that a lock has in every check. A lock that can't wait leaves the recovery to its caller.
func ExcuseOf(subject locks.Subject) OrphanExcuse {
	if _, waits := subject.Sample().(locks.Waiter); waits {
		return NoExcuse
	}
	return AfterFailedTryLock
}

// Covers reports whether the excuse applies to the key of a process at the end of a run.
func (x OrphanExcuse) Covers(run trace.Trace, process string) bool {
	had := func(kind trace.Kind) bool {
		return slices.ContainsFunc(run, func(e trace.Event) bool { return e.Actor == process && e.Kind == kind })
	}
	if x >= AfterLostReply && (had(trace.ReplyLost) || had(trace.Resent)) {
		return true
	}
	return x == AfterFailedTryLock && !had(trace.Entered)
}

// ExcuseOrphans lets a key stay until its TTL if the excuse covers it.
func (o *Oracle) ExcuseOrphans(x OrphanExcuse) { o.orphanExcuse = x }

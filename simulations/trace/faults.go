package trace

import "slices"

// ordinaryKinds are the events of a run in which processes, the network and Redis work. A process may still be slow.
var ordinaryKinds = []Kind{
	Carried, Sent, Subscribed, Unsubscribed, Published, Entered, Told, Failed, Busy, Accepted, Refused, Stopped, WentOn,
	StillSends, LeaseEnded, StillFree, Stepped, KeyExpired,
}

// Has reports whether the run has an event of this kind.
func (t Trace) Has(kind Kind) bool {
	return slices.ContainsFunc(t, func(e Event) bool { return e.Kind == kind })
}

// HasFault reports whether a process, the network or a server has failed in the run. A pause does not count.
func (t Trace) HasFault() bool {
	return slices.ContainsFunc(t, func(e Event) bool { return !slices.Contains(ordinaryKinds, e.Kind) })
}

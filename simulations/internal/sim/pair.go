package sim

import "sync"

// pair is two Processes that stand for goroutines of one program. Each has its own client, but the program may keep one of
// the clients in a variable, and use it for both.
type pair struct {
	first, second *Process

	mu      sync.Mutex
	usesOwn map[*Process]bool // it has sent a command through its own client
	shared  bool              // both use the same client
}

// Pair declares that two processes are goroutines of one program. They must not be in calls at the same time. If they
// share a client, commands between the calls belong to the first.
func Pair(first, second *Process) {
	first.pair = &pair{first: first, second: second, usesOwn: map[*Process]bool{}}
	second.pair = first.pair
}

// sender returns the process that has sent a command through the client of p.
func (p *Process) sender() *Process {
	if p.pair == nil {
		return p
	}
	return p.pair.sender(p)
}

func (pr *pair) sender(owner *Process) *Process {
	other := pr.first
	if other == owner {
		other = pr.second
	}
	pr.mu.Lock()
	defer pr.mu.Unlock()
	switch {
	case owner.InCall():
		pr.usesOwn[owner] = true
	case other.InCall() && !pr.usesOwn[other]:
		pr.shared = true
		return other
	case pr.shared:
		return pr.first
	}
	return owner
}

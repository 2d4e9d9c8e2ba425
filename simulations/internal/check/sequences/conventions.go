package sequences

import (
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// conventions are what a lock does in its plainest use. Correct locks differ in them.
type conventions struct {
	terms    map[method]terms // of each method that acquires a free lock
	keyShows bool             // the key exists while the lock is held, and only then
	names    bool             // locks with different names are independent
	releases bool             // Unlock frees the lock at once
	reusable bool             // an object can acquire again after Unlock
	counts   bool             // a holder can acquire again, and then holds the lock until its second Unlock

	resends    bool // the client sends a release again if its connection breaks
	usesHashes bool // the lock runs a script by its hash
}

// terms are what a success gives to the caller.
type terms struct {
	lease  time.Duration // 0: the lock ends with the context of the call
	keyTTL time.Duration // that a new key gets, which may exceed the lease; 0: the key does not show the lease
	renews bool
	tells  bool // the lock has a Context that has not ended
}

// watches reports whether the lock does anything between its calls.
func (c conventions) watches() bool {
	for _, offered := range c.terms {
		if offered.renews || offered.tells {
			return true
		}
	}
	return false
}

// longTTL is so long that a watchdog with its period cannot keep a lease of the usual TTL.
const longTTL = 5 * world.TTL

func (m method) ttl() time.Duration {
	if m == tryLockLong {
		return longTTL
	}
	return world.TTL
}

// learn finds the conventions. The lessons in more find those that only select steps, which a replay does not need.
// If learning is impossible, it returns the report for the whole search.
func (s *search) learn(more ...func(*run)) *verdict.Report {
	c := &s.conventions
	c.terms = map[method]terms{}
	lessons := []func(*run){
		(*run).learnRelease, (*run).learnNames, (*run).learnReuse, (*run).learnCounting,
		func(r *run) { r.learnTerms(tryLock) },
		func(r *run) { r.learnTerms(tryLockLong) },
		func(r *run) { r.learnTerms(waitingLock) },
	}
	for _, lesson := range append(lessons, more...) { // if one panics, the search finds that again, with a sequence
		r := s.newRun(nil)
		r.learning = true
		if found := r.inBubble(func() { lesson(r) }); found.final {
			report := found.report()
			report.Schedule = ""
			return &report
		}
	}
	if c.terms[tryLock].lease == 0 {
		return &verdict.Report{Verdict: verdict.NotOffered, Reason: i18n.Text("the lock does not work even in the simplest case")}
	}
	if c.terms[tryLockLong].lease < 2*c.terms[tryLock].lease || !c.keyShows { // the TTL makes no known difference
		delete(c.terms, tryLockLong)
	}
	return nil
}

func (r *run) learnRelease() {
	o := r.objects[otherNameObject] // the key of another name than the usual one may be unknown
	if !r.call(o, tryLock).ok {
		return
	}
	shown := r.server.TTL(o.name.key) > 0
	r.call(o, unlock)
	r.sleep(oracle.Promptly)
	r.conventions.keyShows = shown && !r.server.Exists(o.name.key)
	r.conventions.releases = r.witnessAcquires(o.name)
}

func (r *run) learnNames() {
	r.conventions.names = r.call(r.objects[firstObject], tryLock).ok && r.witnessAcquires(r.objects[otherNameObject].name)
}

func (r *run) learnReuse() {
	a := r.objects[firstObject]
	r.call(a, tryLock)
	r.call(a, unlock)
	r.conventions.reusable = r.call(a, tryLock).ok
}

// learnResending leaves the decision to the client of a program, as the race resent does.
func (r *run) learnResending() {
	if a := r.objects[firstObject]; r.call(a, tryLock).ok {
		r.callWith(a, unlock, resendRequest)
		r.conventions.resends = len(r.late) > 0 && r.witnessAcquires(a.name)
	}
}

// learnHashes provokes EVALSHA, which roundTrip notes. A lock may send the text of a script the first time.
func (r *run) learnHashes() {
	for _, m := range []method{tryLock, unlock, tryLock, unlock} {
		r.call(r.objects[firstObject], m)
		r.forgetScripts()
	}
}

func (r *run) learnCounting() {
	a := r.objects[firstObject]
	r.call(a, tryLock)
	start := time.Now()
	if r.call(a, tryLock).ok && time.Since(start) < oracle.Promptly { // it has not waited for the end of its own lease
		r.call(a, unlock)
		r.sleep(oracle.Promptly)
		r.conventions.counts = r.conventions.releases && !r.witnessAcquires(a.name)
	}
}

func (r *run) learnTerms(m method) {
	a := r.objects[firstObject]
	if _, waits := r.create(a).(locks.Waiter); m == waitingLock && !waits {
		return
	}
	success := r.call(a, m)
	if !success.ok || len(r.server.Keys()) == 0 { // what is not in a key, such as a subscription, has no lease
		return
	}
	found := terms{lease: r.subject.LeaseOf(m.ttl()), tells: success.context != nil && success.context.Err() == nil}
	if r.conventions.keyShows {
		found.keyTTL = (r.server.TTL(a.name.key) + gap).Round(10 * gap)
		found.lease = min(found.lease, found.keyTTL)
	}
	freeAtOnce := func() bool { return r.witnessAcquires(a.name) && time.Since(success.at) < oracle.Promptly }
	if found.lease == 0 || freeAtOnce() {
		r.conventions.terms[m] = terms{}
		return
	}
	r.sleep(3 * found.lease)
	found.renews = !r.witnessAcquires(a.name) && (!r.over || r.retrying)
	r.conventions.terms[m] = found
}

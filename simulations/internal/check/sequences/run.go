package sequences

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/bubble"
	bubblesync "redislocklab/simulations/internal/simulator/bubble/sync"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// run is one sequence, in its own bubble, with a new server and new processes.
type run struct {
	*search
	steps    sequence
	learning bool          // no rule applies
	oddCalls int           // see isOdd
	lease    time.Duration // for the usual TTL

	server    *embedded.Server
	began     time.Time
	processes []*process // A, B, C
	witness   *process   // asks whether a lock is free
	witnesses int        // objects of that process
	over      bool       // no more calls are made
	retrying  bool       // the last call has not returned, and is still retrying for a lock that is held
	closed    atomic.Bool
	wire      bubblesync.Mutex // lets a command be recorded before those that it causes, by a message for example

	// mu protects what follows, and the objects and names, against the goroutines that send commands. The goroutine of
	// the run can read without it after settle.
	mu           sync.Mutex
	round        int
	names        []*lockName
	objects      map[string]*lockObject // of the alphabet
	all          []*lockObject          // these and the witnesses
	longestLease time.Duration          // that an object has asked for
	late         []lateRequest          // that have not arrived yet
	scriptsLost  bool                   // Redis has forgotten its scripts
	commands     int
	log          log
	worst        *violation
}

func (s *search) newRun(steps sequence) *run {
	r := &run{search: s, steps: steps, processes: []*process{{name: "A"}, {name: "B"}, {name: "C"}}}
	r.lease = cmp.Or(s.conventions.terms[tryLock].lease, s.subject.LeaseOf(world.TTL))
	r.witness, r.log.tokens = r.processes[1], map[string]string{}
	if steps.has(func(s *step) bool { return s.object == rivalObject }) {
		r.witness = r.processes[2]
	}
	r.beginRound()
	return r
}

// beginRound replaces the names and the objects.
func (r *run) beginRound() {
	r.endObjects()
	r.round++
	r.scriptsLost = false
	for _, p := range r.processes {
		p.script = cached
	}
	r.names, r.objects, r.all, r.longestLease = nil, map[string]*lockObject{}, nil, r.lease
	for i, text := range []string{"order", "invoice"} {
		if r.round > 1 {
			text += fmt.Sprint(r.round)
		}
		r.names = append(r.names, &lockName{text: text, key: r.subject.KeyOf(text), index: i, callers: map[*process]*lockObject{}})
	}
	a, b := r.processes[0], r.processes[1]
	r.all = []*lockObject{
		{label: firstObject, process: a, name: r.names[0]},
		{label: secondObject, process: a, name: r.names[0]},
		{label: otherNameObject, process: a, name: r.names[1]},
		{label: rivalObject, process: b, name: r.names[0]},
	}
	for _, o := range r.all {
		r.objects[o.label] = o
	}
}

func (r *run) endObjects() {
	for _, o := range r.all {
		if o.calls != nil {
			close(o.calls)
		}
	}
}

// execute runs a sequence.
func (s *search) execute(steps sequence) outcome {
	r := s.newRun(steps)
	var next []*step
	found := r.inBubble(func() {
		for _, step := range steps {
			r.take(step)
		}
		if !r.over {
			next = r.nextSteps()
		}
		r.finish()
	})
	if found.severity > fails { // a longer sequence may show something worse
		found.next = next
	}
	return found
}

func (r *run) inBubble(f func()) outcome {
	err := bubble.Run(r.t, func(*testing.T) {
		bubble.IgnoreLeaks()               // the races and the rules find them
		time.Sleep(350 * time.Millisecond) // starting at a full second would favour a lock that counts in seconds
		r.server, r.began = embedded.New(), time.Now()
		f()
		r.close()
	})
	r.mu.Lock()
	defer r.mu.Unlock()
	r.result.Commands += r.commands
	problem, _ := err.(*bubble.Problem)
	return r.outcome(problem)
}

// close ends the goroutines of the lock at their next command, and then those of the clients and the server.
func (r *run) close() {
	r.closed.Store(true)
	r.endObjects()
	time.Sleep(r.longestLease)
	for _, p := range r.processes {
		if p.client != nil {
			_ = p.client.Close()
		}
	}
	r.server.Close()
	time.Sleep(5 * time.Second)
}

func (r *run) take(s *step) {
	if r.isOdd(s) {
		r.oddCalls++
	}
	switch {
	case r.over:
	case s == twoLeasesPass:
		r.pass(2 * r.currentLease())
	case s == almostALeasePasses:
		r.pass(r.lease * 9 / 10)
	case s == cut:
		r.outage(r.processes[0], s.fault, trace.Event{Kind: trace.CutOff}, trace.Event{Kind: trace.Healed})
	case s == errorReplies:
		r.outage(r.processes[0], s.fault,
			trace.Event{Kind: trace.Stepped, Call: i18n.Mark("Redis refuses its writes")},
			trace.Event{Kind: trace.Stepped, Call: i18n.Mark("Redis accepts its writes")})
	case s == lateRenewal:
		r.delayRenewal(r.objects[firstObject])
	case s == scriptsLost:
		r.forgetScripts()
	case s == aYearPasses:
		r.passYear()
	case s == newRound:
		r.finish()
		r.locked(r.beginRound)
	case s.method == unlock:
		r.release(r.objects[s.object], s.fault)
	default:
		r.acquire(r.objects[s.object], s)
	}
	r.checkHolders()
	if !s.fault.delays() {
		r.deliverLate()
	}
}

// finish ends every sequence: a late request arrives, the holders work, each success gets one Unlock, and then the lock
// must become free.
func (r *run) finish() {
	r.deliverLate()
	works := func(o *lockObject) bool { return o.relies() && (o.renews || !r.scriptsLost) } // an expired key would hide a failed release
	if slices.ContainsFunc(r.all, works) {
		r.pass(2 * r.currentLease())
	}
	for _, o := range r.all {
		for o.unpaired > 0 && !r.over {
			r.release(o, noFault)
			r.checkHolders()
		}
	}
	r.checkOrphans()
}

// outage applies a fault to a process for more than a lease, between two events of the timeline.
func (r *run) outage(p *process, f fault, begins, ends trace.Event) {
	begins.Actor, ends.Actor = p.name, p.name
	r.excuseWatchdogs(p)
	r.locked(func() { r.record(nil, begins) })
	d := r.currentLease() * 6 / 5
	r.inject(p, f, d)
	r.pass(d)
	r.inject(p, noFault, 0)
	r.locked(func() { r.record(nil, ends) })
	r.pass(r.currentLease() / 2) // a watchdog can notice its loss
}

// currentLease is the longest lease of a success that has not had its Unlock, and at least the usual one.
func (r *run) currentLease() time.Duration {
	lease := r.lease
	for _, o := range r.all {
		if o.unpaired > 0 {
			lease = max(lease, o.lease)
		}
	}
	return lease
}

// pass lets time pass, and checks the holders whenever a lease may end.
func (r *run) pass(d time.Duration) {
	for end := time.Now().Add(d); time.Now().Before(end) && !r.over; {
		next := time.Until(end)
		for _, n := range r.names {
			if !r.conventions.keyShows {
				next = min(next, r.lease*4/5)
			} else if left := time.Until(n.ends); n.owner != nil && left >= 0 {
				next = min(next, left+gap)
			}
		}
		r.sleep(next)
		r.checkHolders()
	}
}

func (r *run) sleep(d time.Duration) {
	r.yield()
	time.Sleep(d)
	r.settle()
}

// yield must be called before time passes. It orders what the run has read without the mutex before the next write
// of a watchdog, which the simulated clock alone does not do in Go's memory model.
func (r *run) yield() { r.locked(func() {}) }

// settle waits until the goroutines of the lock are blocked, and looks at the keys.
func (r *run) settle() {
	synctest.Wait()
	r.locked(func() { r.observe(nil) })
}

func (r *run) locked(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f()
}

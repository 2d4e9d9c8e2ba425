package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/simulator/stacktrace"
)

// A goroutine can outlive its process. But if none does, no time must pass before the assertions, which may look at a
// TTL. So a run looks for such goroutines after its assertions. If one wakes up soon, the run is repeated, and waits.
// assertions.go keeps the assertions and this waiting from disturbing each other.

const (
	// FollowTime is how long goroutines are followed after the last process has returned.
	FollowTime = time.Second

	maxFollowed = 10          // wake-ups in that time, because a ticker has any number
	lookAhead   = time.Minute // in which a later step shows that a goroutine is cut off
)

// background follows the goroutines that are left when the processes have ended.
type background struct {
	x           *execution
	returnedAt  time.Duration // when the last process has returned
	returnSteps int           // the steps until then
	followed    int           // wake-ups
	lastUnsent  time.Duration // when a command was last not sent

	asserted   bool          // the run has reached its assertions
	assertedAt time.Duration // when they have begun
	ended      uint64        // goroutines of the test binary that have ended during the assertions

	leftovers
}

// leftovers is what a run has missed of its goroutines.
type leftovers struct {
	missedUntil time.Duration // plan.followUntil for a run that misses less; 0: nothing was missed
	endsUnseen  bool          // a goroutine has ended in FollowTime without a step
	cutOff      bool          // a goroutine had not ended when it was no longer followed
	followedFor time.Duration // after the last process has returned, if cutOff is set
}

// followsGoroutines reports whether time can pass between the processes and the assertions.
func (b Bounds) followsGoroutines() bool { return !b.assertsAtOnce && b.Expiries+b.Delays > 0 }

// executeAndFollow is execute, with all that goroutines do in FollowTime.
func (e *exploration) executeAndFollow(p plan) (*execution, error) {
	for {
		p.inspect = p.watchNetwork || p.detailed || e.inspects
		x, err := e.execute(p)
		if err != nil || x.failedOuterTest {
			return x, err
		}
		if x.failure != "" { // the few runs that confirm it must not be cut off
			defer e.liftDeadline()()
		}
		if err := e.lookBeforeAssertions(x); err != nil {
			return nil, err
		}
		b := &x.background
		if b.missedUntil <= p.followUntil || !e.bounds.followsGoroutines() {
			if b.missedUntil > p.followUntil {
				b.cutOffAfter(0)
			}
			err = e.excuseDelay(x)
			e.noteCutOff(b.leftovers)
			return x, err
		}
		e.steps -= len(x.history.steps) // the next run has these steps again
		e.inspects = e.inspects || b.endsUnseen
		p.followUntil = b.missedUntil
	}
}

func (l *leftovers) cutOffAfter(d time.Duration) { l.cutOff, l.followedFor = true, d }

// noteCutOff keeps the earliest time at which a run has stopped following a goroutine.
func (e *exploration) noteCutOff(l leftovers) {
	if l.cutOff && (!e.result.CutOff || l.followedFor < e.result.FollowedFor) {
		e.result.CutOff, e.result.FollowedFor = true, l.followedFor
	}
}

// follow is called when no step is left. It lets time pass if the plan says so, and reports whether there is a step now.
func (b *background) follow() bool {
	x := b.x
	if b.followed == 0 {
		b.returnedAt, b.returnSteps = x.runtime.Now(), len(x.history.steps)
	}
	if x.plan.control != nil {
		x.plan.control(x)
		return false
	}
	end := x.plan.followUntil
	if x.hasPlannedSteps() {
		end = b.returnedAt + FollowTime
	}
	for x.runtime.Now() < end && !x.failed() && !x.hasStep() {
		x.time.idleUntil(end)
	}
	if x.hasStep() {
		b.followed++
	}
	b.assertedAt = x.runtime.Now()
	return x.hasStep()
}

// delay returns how long the assertions have waited for goroutines.
func (b *background) delay() time.Duration { return b.assertedAt - b.returnedAt }

func (b *background) beforeAssertions() { b.asserted, b.ended = true, endedGoroutines() }

func (b *background) afterAssertions() {
	b.x.runtime.RunUntilBlocked()
	b.ended = endedGoroutines() - b.ended
	b.findLeftovers()
}

// findLeftovers runs after the assertions, or in their place.
func (b *background) findLeftovers() {
	end := b.returnedAt + FollowTime
	b.x.runtime.RunUntilBlocked()
	remaining := b.remaining()
	wakeUp, wakes := b.awaitStep(end)
	switch {
	case wakes && b.followed < maxFollowed && b.assertedAt < wakeUp && wakeUp <= end:
		b.missedUntil = wakeUp
	case wakes:
		b.cutOffAfter(b.delay())
	case b.assertedAt < b.lastUnsent && b.lastUnsent <= end:
		b.missedUntil = b.lastUnsent
	case remaining > 0 && b.assertedAt < end && b.remaining() < remaining:
		b.missedUntil, b.endsUnseen = end, true
	default:
		_, wakes = b.awaitStep(end + lookAhead)
		if wakes || remaining > 0 {
			b.cutOffAfter(FollowTime)
		}
	}
}

// awaitStep lets time pass until a goroutine has a step, but not beyond end. It returns since when it has one.
func (b *background) awaitStep(end time.Duration) (since time.Duration, found bool) {
	x := b.x
	for !x.hasStep() && x.runtime.Now() < end {
		x.runtime.Sleep(end)
	}
	for _, step := range x.runtime.PendingSteps() {
		if step.Schedulable {
			return step.Since, true
		}
	}
	return 0, false
}

// remaining counts the goroutines in the user's code. That is slow, so it returns 0 unless the plan asks for it. The
// goroutines of a crashed process would count, too.
func (b *background) remaining() (n int) {
	x := b.x
	if !x.plan.inspect || x.anyProcess((*process).Dead) {
		return 0
	}
	for _, g := range x.guard.Goroutines() {
		if slices.ContainsFunc(g.Frames, stacktrace.IsApplication) && stacktrace.GoroutineIn(g.Text) != x.test.goroutine {
			n++
		}
	}
	return n
}

// noteWork is called when time has passed.
func (b *background) noteWork() {
	for _, p := range b.x.processes {
		if b.x.bounds.Delays > 0 && !p.InCall() && p.isOnTime() {
			b.x.knowledge.note(fact{kind: worksInBackground, process: p.Index})
		}
	}
}

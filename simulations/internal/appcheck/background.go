package appcheck

import (
	"slices"
	"time"

	"redislocklab/simulations/internal/frames"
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

// background is what an execution knows about the time after its processes.
type background struct {
	returnedAt  time.Duration // when the last process has returned
	returnSteps int           // the steps until then
	asserted    bool          // the run has reached its assertions
	ended       uint64        // goroutines of the test binary that have ended during the assertions
	followedFor time.Duration // after returnedAt, if a goroutine is cut off
	assertedAt  time.Duration // when the assertions have begun
	followed    int           // wake-ups
	lastUnsent  time.Duration // when a command was last not sent
	missedUntil time.Duration // plan.followUntil for a run that misses less; 0: nothing was missed
	endsUnseen  bool          // a goroutine has ended in FollowTime without a step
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
		if err := e.lookBeforeAssertions(x); err != nil {
			return nil, err
		}
		if x.missedUntil <= p.followUntil || !e.bounds.followsGoroutines() {
			if x.missedUntil > p.followUntil {
				x.cutOffAfter(0)
			}
			err = e.excuseDelay(x)
			e.noteCutOff(x)
			return x, err
		}
		e.steps -= len(x.taken) // the next run has these steps again
		e.inspects = e.inspects || x.endsUnseen
		p.followUntil = x.missedUntil
	}
}

func (x *execution) cutOffAfter(d time.Duration) { x.cutOff, x.followedFor = true, d }

// noteCutOff keeps the earliest time at which a run has stopped following a goroutine.
func (e *exploration) noteCutOff(x *execution) {
	if x.cutOff && (!e.result.CutOff || x.followedFor < e.result.FollowedFor) {
		e.result.CutOff, e.result.FollowedFor = true, x.followedFor
	}
}

// followGoroutines is called when no step is left. It lets time pass if the plan says so, and reports whether there is
// a step now.
func (x *execution) followGoroutines() bool {
	if x.followed == 0 {
		x.returnedAt, x.returnSteps = x.runtime.Now(), len(x.taken)
	}
	if x.control != nil {
		x.control(x)
		return false
	}
	end := x.followUntil
	if len(x.taken) < len(x.steps) {
		end = x.returnedAt + FollowTime
	}
	for x.runtime.Now() < end && !x.failed() && !x.hasStep() {
		before := x.runtime.Now()
		x.sleep(end)
		x.slept += x.runtime.Now() - before
		x.cancelOutdated(before)
	}
	if x.hasStep() {
		x.followed++
	}
	x.assertedAt = x.runtime.Now()
	return x.hasStep()
}

func (x *execution) hasStep() bool { return slices.ContainsFunc(x.processes, (*process).canStep) }

// lookForGoroutines runs after the assertions, or in their place. It sets missedUntil or cutOff.
func (x *execution) lookForGoroutines() {
	end := x.returnedAt + FollowTime
	x.runtime.RunUntilBlocked()
	remaining := x.remainingGoroutines()
	wakeUp, wakes := x.awaitStep(end)
	switch {
	case wakes && x.followed < maxFollowed && x.assertedAt < wakeUp && wakeUp <= end:
		x.missedUntil = wakeUp
	case wakes:
		x.cutOffAfter(x.assertedAt - x.returnedAt)
	case x.assertedAt < x.lastUnsent && x.lastUnsent <= end:
		x.missedUntil = x.lastUnsent
	case remaining > 0 && x.assertedAt < end && x.remainingGoroutines() < remaining:
		x.missedUntil, x.endsUnseen = end, true
	default:
		_, wakes = x.awaitStep(end + lookAhead)
		if wakes || remaining > 0 {
			x.cutOffAfter(FollowTime)
		}
	}
}

// awaitStep lets time pass until a goroutine has a step, but not beyond end. It returns since when it has one.
func (x *execution) awaitStep(end time.Duration) (since time.Duration, found bool) {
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

// remainingGoroutines counts the goroutines in the user's code. That is slow, so it returns 0 unless the plan asks for
// it. The goroutines of a crashed process would count, too.
func (x *execution) remainingGoroutines() (n int) {
	if !x.inspect || slices.ContainsFunc(x.processes, func(p *process) bool { return p.Dead() }) {
		return 0
	}
	for _, g := range x.guard.Goroutines() {
		if slices.ContainsFunc(g.Frames, frames.IsApplication) && goroutineIn(g.Text) != x.testGoroutine {
			n++
		}
	}
	return n
}

// noteBackgroundWork is called when time has passed.
func (x *execution) noteBackgroundWork() {
	for _, p := range x.processes {
		if x.bounds.Delays > 0 && !p.InCall() && p.isOnTime() {
			x.note(fact{kind: worksInBackground, process: p.Index})
		}
	}
}

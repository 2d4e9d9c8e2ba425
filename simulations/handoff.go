package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// Two processes wait, and each release must hand the lock to one of them. A waiter that is not woken
// notices the free lock only at its next attempt, which may be late, or after a newcomer acquired it.
//
// The waiters of the articles hold because a pause of 100ms between attempts is short enough. The article
// does not name the duration; with 700ms they would break. B acquires the lock before C only because the
// simulator schedules B first: these locks have no queue.
var handoff = course.Race{
	Scenario: world.Scenario{
		Name:  "handoff",
		What:  i18n.Mark("two processes wait, and each release hands the lock to one"),
		About: judge.BoundedWait,
		Waits: true,
		Story: func(w *world.World) {
			a, b, c := w.A, w.B, w.C
			a.TryLock(ttl)
			w.MustOwn(a)
			w.Advance(time.Second)
			b.Lock(ttl, time.Minute)
			w.Advance(time.Second)
			c.Lock(ttl, time.Minute)
			w.Advance(time.Second)
			a.Unlock()
			w.AwaitHandoff()
			first := w.MustOwn(b, c)
			second := c
			if first == c {
				second = b
			}
			first.Unlock()
			w.AwaitHandoff()
			w.MustOwn(second)
		},
	},
	Summary: i18n.Mark("a release while others wait"),
	Cost:    course.LateWait,
	Breaks:  []string{"sleeping"}, // the first of the two short locks of lesson 4
}

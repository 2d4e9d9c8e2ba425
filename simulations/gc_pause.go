package simulations

import (
	"time"

	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// The holder is paused during Unlock: between the check and the DEL, if these are two commands.
// Meanwhile the lease ends and another process acquires the lock. The check was right, but the DEL
// deletes the new holder's lock. Redis has to compare and delete in one step.
var gcPause = course.Race{
	Scenario: world.Scenario{
		Name:  "gc-pause",
		What:  i18n.Mark("the process is paused inside Unlock until its lease has ended"),
		About: judge.OwnerOnly,
		Story: func(w *world.World) {
			a, b := w.A, w.B
			a.TryLock(ttl)
			w.MustOwn(a)
			w.Advance(8 * time.Second)
			a.PauseSomewhere()
			a.Unlock()
			w.LetLeaseEnd()
			b.TryLock(ttl)
			w.Advance(time.Second)
			a.Resume()
			w.MustOwn(b)
			w.PointMade()
			b.Unlock()
			a.TryLock(ttl) // B's Unlock must have released the lock
			w.MustOwn(a)
		},
	},
	Summary: i18n.Mark("a pause inside Unlock"),
	Cost:    course.TwoHolders,
	Breaks:  []string{"stage1", "stage2", "simple", "owner", "setnx-expire", "lua-acquire"},
}

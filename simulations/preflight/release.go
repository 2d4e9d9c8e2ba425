package preflight

import (
	"strconv"
	"time"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/world"
)

// checkUse checks that B can acquire the lock after A has used it alone, and that the key does not remain then.
func (c *checks) checkUse() {
	c.acquire(c.A)
	c.finish(c.A)
	if !c.entered(c.A) {
		return // checkAcquire says why
	}
	c.A.Unlock()
	c.finish(c.A)
	c.Advance(judge.Promptly)
	stays := c.look() != nil
	c.B.TryLock(world.TTL)
	c.finish(c.B)
	switch {
	case c.Lacks() != "":
	case c.A.InCall():
		c.unsound(cause.UnlockHangs, i18n.Text("Unlock does not return"))
	case !c.entered(c.B):
		c.unsound(cause.DoesNotRelease, i18n.Text("Unlock does not release the lock"))
	case stays && c.subject.Admission == nil && !c.admitsAnother():
		c.seen.unclearKey(i18n.Text("the key still exists when the lock is free, and does not show the owner"))
	}
}

// admitsAnother reports whether C can acquire the lock, too, while B holds it. If it can, the lock is broken, and that
// explains what is strange about its key.
func (c *checks) admitsAnother() bool {
	c.C.TryLock(world.TTL)
	return c.C.Inside()
}

// finish lets some time pass if a call of the process has not returned: a lock may sleep.
func (c *checks) finish(a *world.Actor) {
	for range 5 {
		if a.InCall() {
			c.Advance(time.Second)
		}
	}
}

// addsOwner reports whether a key has a new part that can identify a process, as in a queue. Small numbers are
// counters.
func addsOwner(before, after *judge.Held) bool {
	if before == nil || after == nil {
		return false
	}
	for part, value := range after.Parts {
		_, known := before.Parts[part]
		if _, err := strconv.ParseInt(value, 10, 16); !known && err != nil {
			return true
		}
	}
	return false
}

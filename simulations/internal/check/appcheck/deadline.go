package appcheck

import (
	"errors"
	"time"
)

// Many loops repeat runs, and one run of the user's code can be slow. So executeOnce checks the deadline
// before each run. A failure that is known by then is still reported.

// errOutOfTime says that a run has not begun, because Bounds.Deadline has passed.
var errOutOfTime = errors.New("the deadline has passed")

// hasPassed reports whether a point in real time has passed. The zero time never does.
func hasPassed(t time.Time) bool { return !t.IsZero() && !time.Now().Before(t) }

func (e *exploration) isOutOfTime() bool { return hasPassed(e.bounds.Deadline) }

// endOfSpareTime returns when optional runs that begin at start have to stop. They get a tenth of the time that is left,
// because the package's other tests share the deadline.
func (e *exploration) endOfSpareTime(start time.Time) time.Time {
	if e.bounds.Deadline.IsZero() {
		return time.Time{}
	}
	return start.Add(max(0, e.bounds.Deadline.Sub(start)) / 10)
}

// liftDeadline lets runs begin at any time until restore is called.
func (e *exploration) liftDeadline() (restore func()) {
	deadline := e.bounds.Deadline
	e.bounds.Deadline = time.Time{}
	return func() { e.bounds.Deadline = deadline }
}

package sim

import "time"

// Clock is the time of a runtime.
type Clock interface {
	// Scaled converts a duration of a scenario to this clock.
	Scaled(d time.Duration) time.Duration
	// After is the time at which d has passed, for a run that has come to now.
	After(now, d time.Duration) time.Duration
	// Slack is how much later than its time limit a wait may end.
	Slack() time.Duration
	// Rest is how long sleeping goroutines may need to notice that the runtime has ended.
	Rest() time.Duration
	// Still returns when nothing more happens at this time.
	Still(now func() Activity)
	// Touch reports that something has happened.
	Touch()
}

// Activity is what goes on in a runtime.
type Activity struct {
	Acts  bool // a goroutine holds the run token
	Waits bool // a goroutine at a yield point may resume
	Calls bool // a process is in a call that should return soon
}

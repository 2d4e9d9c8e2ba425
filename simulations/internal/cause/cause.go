// Package cause names why a run, a rule or a process has ended. Code decides by a Cause, and never by the sentence that
// comes with it.
package cause

// Cause survives JSON. "" is an outcome that has no cause of its own here, such as a broken promise.
type Cause string

// How a lock ends its bubble by its own fault.
const (
	Panic           Cause = "panic"
	PanicUnacquired Cause = "panic-unacquired" // in Unlock, which was called without an acquisition
	Goexit          Cause = "goexit"
	EndlessLoop     Cause = "endless-loop"
	NeverReturns    Cause = "never-returns"
	Leak            Cause = "leak" // of a goroutine or a subscription
)

// IsPanic reports whether the lock has panicked, in whichever call.
func (c Cause) IsPanic() bool { return c == Panic || c == PanicUnacquired }

// How a lock fails without any fault.
const (
	CannotAcquire     Cause = "cannot-acquire"
	DoesNotRelease    Cause = "does-not-release"
	UnlockHangs       Cause = "unlock-hangs"
	SendsAfterRelease Cause = "sends-after-release"
)

// Why a lock cannot be simulated, although it may be correct.
const (
	Mutex          Cause = "mutex"            // it waits for a mutex of package sync
	NotSimulated   Cause = "not-simulated"    // it waits for the outside world
	OwnConnection  Cause = "own-connection"   // it does not use the client that it gets
	GoroutineOfNew Cause = "goroutine-of-new" // New starts a goroutine that never ends
	ServesProcess  Cause = "serves-process"   // a goroutine that it leaves behind serves the whole process
	UnclearKey     Cause = "unclear-key"      // its key does not show who holds it
	MissingFeature Cause = "missing-feature"  // the embedded Redis lacks something that it uses
)

// What the test of a broken rule has observed.
const (
	Busy             Cause = "busy"               // a call has returned ErrBusy, and the rule expects another result
	SlowUnlock       Cause = "slow-unlock"        // Unlock waits for the next renewal
	SendsDuration    Cause = "sends-duration"     // an argument of a command is a time.Duration
	ScriptReturnsNil Cause = "script-returns-nil" // a call has returned redis.Nil, which was the reply of a script
	ReturnsNil       Cause = "returns-nil"        // a call has returned redis.Nil
)

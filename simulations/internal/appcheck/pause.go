package appcheck

import (
	"math"
	"time"
)

// Pause is a time in which a process could take a step, and does not.
type Pause struct {
	Process string
	Length  time.Duration
	Until   PauseEnd // the last in the list of constants, if the pause has outlasted several
}

// PauseEnd is what a pause waits for.
type PauseEnd int

const (
	UntilWakeUp   PauseEnd = iota // of another process
	UntilDeadline                 // of a context
	UntilExpiry                   // of a key
)

// NoMaxPause is Bounds.MaxPause without the option: a pause lasts until a TTL or a deadline ends, or less than a second.
const NoMaxPause time.Duration = math.MaxInt64

// FollowTime is how long goroutines are followed after the last process has returned.
const FollowTime = time.Second

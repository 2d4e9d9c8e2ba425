package intercept

import (
	"strconv"
	"strings"
	"time"

	"redislocklab/simulations/internal/simulator/bubble"
)

// On a real machine, two calls of time.Now never return the same time. The clock of a simulation stands still
// while code runs, so each time gets some microseconds that count only where it becomes a number or a text, such
// as a token. Durations and timers are computed without them: a run does not depend on how often the lock looks
// at the clock. The microseconds are in the name of the time's location, which remains when a duration is added.

const (
	localTime = "judged local "
	utcTime   = "judged UTC "
)

// Now replaces time.Now.
func Now(now func() time.Time) func() time.Time {
	return func() time.Time {
		t := now()
		_, zone := t.Zone()
		micros := bubble.Timestamp(t) - t.UnixMicro()
		return t.In(time.FixedZone(localTime+strconv.FormatInt(micros, 10), zone))
	}
}

// Timestamp returns the time as a lock may see it, with its microseconds.
func Timestamp(t time.Time) time.Time {
	name := t.Location().String()
	if micros, ok := strings.CutPrefix(name, localTime); ok {
		return addMicros(t, micros).Local()
	}
	if micros, ok := strings.CutPrefix(name, utcTime); ok {
		return addMicros(t, micros).UTC()
	}
	return t
}

func addMicros(t time.Time, micros string) time.Time {
	n, _ := strconv.Atoi(micros)
	return t.Add(time.Duration(n) * time.Microsecond)
}

// UTC replaces the method of time.Time.
func UTC(t time.Time) func() time.Time {
	return func() time.Time {
		if micros, ok := strings.CutPrefix(t.Location().String(), localTime); ok {
			return t.In(time.FixedZone(utcTime+micros, 0))
		}
		return t.UTC()
	}
}

// Duration is time.Duration, for packages that import time under another name.
type Duration = time.Duration

// Largest replaces a function that returns a random number below n, such as rand.Intn. The replacement returns the
// largest one.
func Largest[T ~int | ~int32 | ~int64 | ~uint | ~uint32 | ~uint64](random func(n T) T) func(n T) T {
	return func(n T) T {
		random(n) // it panics if n is invalid
		return n - 1
	}
}

// LargestFraction replaces a function that returns a random number below 1, such as rand.Float64.
func LargestFraction[T float32 | float64](func() T) func() T {
	return func() T { return 1 - 1.0/(1<<20) }
}

package external

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/parent"
)

// ownClock notices that a program sends the time of its own clock, which is not that of the simulation. One timestamp
// proves nothing: it may be a random number, or the start of the process.
type ownClock struct {
	mu         sync.Mutex
	start, now time.Time // the real time, which a goroutine in a bubble cannot ask for
	first      string    // timestamp
	read       bool      // there was another one
	harmless   bool      // CheckClock has found that the timestamps do not affect the lock

	// An argument with a timestamp, and its command. One that is only a timestamp is preferred: it is more likely to matter.
	value, command string
	bare           bool
}

func (c *ownClock) tick() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now = time.Now()
	if c.start.IsZero() {
		c.start = c.now
	}
}

// timeLike finds a date with a time, or a number that is as long as a Unix time.
var timeLike = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?|\d{10,}(\.\d+)?`)

// observe notes the timestamps in an argument of a command. It returns the argument with the times that shift makes of them.
func (c *ownClock) observe(command, argument string, shift shift) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return timeLike.ReplaceAllStringFunc(argument, func(text string) string {
		if !c.isTimestamp(text) {
			return text
		}
		if c.first == "" {
			c.first = text
		}
		c.read = c.read || text != c.first
		if c.value == "" || !c.bare && text == argument {
			c.value, c.command, c.bare = argument, strings.ToUpper(command), text == argument
		}
		return shift(text)
	})
}

// isTimestamp reports whether a match of timeLike is a time since the start of the program, or the end of a lease that
// begins now. The unit can be anything from seconds to nanoseconds.
func (c *ownClock) isTimestamp(text string) bool {
	const before, after = 70, 130 // seconds
	if isDate(text) {
		date, err := time.Parse(time.DateOnly, text[:len(time.DateOnly)])
		return err == nil && c.now.Sub(date).Abs() < 48*time.Hour // in any time zone
	}
	seconds, err := strconv.ParseInt(text[:secondsDigits], 10, 64)
	return err == nil && seconds > c.start.Unix()-before && seconds < c.now.Unix()+after
}

// secondsDigits is the length of a Unix time in seconds.
const secondsDigits = 10

func isDate(timestamp string) bool { return strings.Contains(timestamp, ":") }

// clockUse is what is known about the timestamps of a program.
type clockUse struct{ sent, read, harmless bool }

func (c *ownClock) use() clockUse {
	c.mu.Lock()
	defer c.mu.Unlock()
	return clockUse{c.first != "", c.read, c.harmless}
}

func (c *ownClock) setHarmless() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.harmless = true
}

// dependence returns why a lock that depends on its timestamps cannot be simulated.
func (c *ownClock) dependence() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return i18n.Sprintf("the lock depends on its own clock (the value %.60q in %s)", c.value, c.command)
}

// refuseSimulation ends this process, so that the lock is judged in real time.
func (c *ownClock) refuseSimulation() {
	reason := c.dependence()
	parent.End(parent.Ending{Kind: parent.MetLimit, Reason: reason, Brief: reason})
}

// ReadsClock reports whether the program has sent timestamps of its own clock.
func (p *Program) ReadsClock() bool { return p.clock.use().read }

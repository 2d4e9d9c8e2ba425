package external

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"redislocklab/simulations/internal/i18n"
)

var ownClockFeature = i18n.Mark("its own clock")

// ownClock notices that a program sends the time of its own clock, which is not that of the simulation. One timestamp
// proves nothing: it may be a random number, or the start of the process.
type ownClock struct {
	mu    sync.Mutex
	now   time.Time // the real time, which a goroutine in a bubble cannot ask for
	first string    // timestamp
	read  bool      // there was another one
}

func (c *ownClock) tick() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now = time.Now()
}

// timeLike finds a date with a time, or a number that is as long as a Unix time.
var timeLike = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.\d]*|\d[\d.]{9,}`)

func (c *ownClock) observe(r *request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, command := range r.commands {
		for _, arg := range command[1:] {
			for _, text := range timeLike.FindAllString(arg, -1) {
				if !isTimestamp(text, c.now) {
					continue
				}
				if c.first == "" {
					c.first = text
				}
				c.read = c.read || text != c.first
			}
		}
	}
}

// isTimestamp reports whether a match of timeLike is about now, or the end of a lease that begins now. The unit can be
// anything from seconds to nanoseconds.
func isTimestamp(text string, now time.Time) bool {
	const before, after = 70, 130 // seconds
	if strings.Contains(text, ":") {
		date, err := time.Parse(time.DateOnly, text[:len(time.DateOnly)])
		return err == nil && now.Sub(date).Abs() < 48*time.Hour // in any time zone
	}
	seconds, err := strconv.ParseInt(text[:10], 10, 64)
	return err == nil && seconds > now.Unix()-before && seconds < now.Unix()+after
}

func (c *ownClock) isRead() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.read
}

// ReadsClock reports whether the program has sent timestamps of its own clock.
func (p *Program) ReadsClock() bool { return p.clock.isRead() }

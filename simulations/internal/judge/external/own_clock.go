package external

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/resp"
	"redislocklab/simulations/locks"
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
		isBetterExample := !c.bare && text == argument // the first argument that is nothing but a timestamp
		if c.value == "" || isBetterExample {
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
	childreport.End(childreport.Ending{Kind: childreport.MetLimit, Reason: reason, Brief: reason})
}

// ReadsClock reports whether the program has sent timestamps of its own clock.
func (p *Program) ReadsClock() bool { return p.clock.use().read }

// shift returns the timestamp that the server gets in place of one that the program has sent.
type shift func(timestamp string) string

func unchanged(timestamp string) string { return timestamp }

// weekAgo is the shift of a clock that is a week behind.
func weekAgo(timestamp string) string {
	const week = 7 * 24 * time.Hour
	if isDate(timestamp) {
		date, _ := time.Parse(time.DateOnly, timestamp[:len(time.DateOnly)])
		return date.Add(-week).Format(time.DateOnly) + timestamp[len(time.DateOnly):]
	}
	seconds, _ := strconv.ParseInt(timestamp[:secondsDigits], 10, 64)
	return fmt.Sprint(seconds-int64(week.Seconds()), timestamp[secondsDigits:])
}

// reproducible is the shift of the simulation, in which runs must be comparable. A time in microseconds or less is unique,
// and keeps its value, with enough digits to count as a token. Coarser times are equal in one run and differ in the next, so
// they all become the same.
func reproducible(timestamp string) string {
	const milliseconds = 3 // digits
	whole, fraction, hasFraction := strings.Cut(timestamp, ".")
	switch {
	case isDate(timestamp) && len(fraction) <= milliseconds:
		return "2000-01-01" + whole[len(time.DateOnly):][:1] + "00:00:00"
	case hasFraction: // languages omit the zeros at its end
		return timestamp + strings.Repeat("0", max(0, 6-len(fraction)))
	case len(whole) <= secondsDigits+milliseconds:
		return "1" + strings.Repeat("0", len(whole)-1)
	}
	return timestamp
}

// shiftedClock replaces the timestamps of one process on their way to the server. The process reads its own values as it
// has sent them, so that it still recognizes its token.
type shiftedClock struct {
	mu        sync.Mutex
	shift     shift             // nil: unchanged
	originals map[string]string // of the arguments that were replaced
}

// set begins a run.
func (s *shiftedClock) set(shift shift) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.shift, s.originals = shift, map[string]string{}
}

// toServer returns the commands as the server gets them. clock finds their timestamps.
func (s *shiftedClock) toServer(commands [][]string, clock *ownClock) (shifted [][]string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	shift := s.shift
	if shift == nil {
		shift = unchanged
	}
	for _, command := range commands {
		replaced := slices.Clone(command)
		for i := 1; i < len(command); i++ {
			replaced[i] = clock.observe(command[0], command[i], shift)
			if replaced[i] != command[i] {
				s.originals[replaced[i]] = command[i]
			}
		}
		shifted = append(shifted, replaced)
	}
	return shifted
}

// toProgram restores the values of this process in the replies.
func (s *shiftedClock) toProgram(replies []any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	bulkString := func(text string) []byte { return fmt.Appendf(nil, "$%d\r\n%s\r\n", len(text), text) }
	for i, reply := range replies {
		if text, fromServer := reply.(resp.Encoded); fromServer {
			for replaced, original := range s.originals {
				text = bytes.ReplaceAll(text, bulkString(replaced), bulkString(original))
			}
			replies[i] = text
		}
	}
}

// CheckClock ends this process if the timestamps that the program has sent affect its lock, which then needs real time.
// Otherwise, the lock can be simulated with them. Call it after CheckTry.
func (p *Program) CheckClock() {
	if p.dependsOnClock() {
		p.clock.refuseSimulation()
	}
}

// dependsOnClock reports whether the lock behaves differently if the clock of one process is behind, or if both have the
// timestamps of the simulation.
func (p *Program) dependsOnClock() bool {
	if !p.clock.use().sent {
		return false
	}
	usual := p.behaviour("clock 0", [2]shift{unchanged, unchanged})
	for i, shifts := range [][2]shift{{weekAgo, unchanged}, {unchanged, weekAgo}, {reproducible, reproducible}} {
		if !slices.Equal(usual, p.behaviour(fmt.Sprint("clock ", i+1), shifts)) {
			return true
		}
	}
	p.clock.setHarmless()
	return false
}

// behaviour lets two processes use the lock on an empty server, in the situations in which a lock may consult a timestamp.
// It returns the result of each call, with the TTLs of the keys after it.
func (p *Program) behaviour(name string, shifts [2]shift) (results []string) {
	const lease = 10 * time.Second
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		ctx, observer := context.Background(), connect()
		create := func(number int) locks.Locker {
			lock := p.RealTime().As(number).New(connect(), name)
			p.inRealTime[number].shifted.set(shifts[number])
			return lock
		}
		record := func(acquired bool, err error) {
			var ttls []time.Duration
			for _, key := range observer.Keys(ctx, "*").Val() {
				ttls = append(ttls, observer.PTTL(ctx, key).Val().Round(lease))
			}
			slices.Sort(ttls)
			results = append(results, fmt.Sprint(acquired, err == nil, ttls))
		}
		forEachKey := func(command string) {
			for _, key := range observer.Keys(ctx, "*").Val() {
				observer.Do(ctx, command, key)
			}
		}

		a, b := create(0), create(1)
		record(a.TryLock(ctx, lease))
		forEachKey("del") // the lease ends
		record(b.TryLock(ctx, lease))
		record(false, a.Unlock(ctx))
		record(a.TryLock(ctx, lease))
		forEachKey("persist") // only a timestamp could end this lease
		record(a.TryLock(ctx, lease))
		record(false, b.Unlock(ctx))
		record(b.TryLock(ctx, lease)) // the other process may still be in a queue
		record(false, b.Unlock(ctx))
		_ = a.Unlock(ctx)
	})
	return results
}

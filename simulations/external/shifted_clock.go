package external

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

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
		if text, fromServer := reply.(encoded); fromServer {
			for replaced, original := range s.originals {
				text = bytes.ReplaceAll(text, bulkString(replaced), bulkString(original))
			}
			replies[i] = text
		}
	}
}

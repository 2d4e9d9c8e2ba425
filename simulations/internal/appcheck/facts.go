package appcheck

import (
	"maps"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/trace"
)

// Some choices make a difference only in few programs, and what comes later in a run decides that. An exploration
// offers such a choice once a run has shown the fact that it needs, and then starts again.

// fact is something that a run has shown about its program.
type fact struct {
	kind    factKind
	process int
	point   string        // of a step
	at      time.Duration // when a TTL ends
}

type factKind int

const (
	keyIsTouched       factKind = iota // a process uses a key of the setup whose TTL ends at that time
	subscribesAfter                    // the process subscribes after a step at that point
	beginsWithDeadline                 // the context of the first step of the process has a deadline
	worksInBackground                  // a goroutine of the process wakes up after the process has returned
)

type facts map[fact]bool

// replays reports whether the run belongs to no exploration. Then every step is allowed that is possible.
func (x *execution) replays() bool { return x.known == nil }

func (x *execution) knows(f fact) bool { return x.replays() || x.known[f] }

func (x *execution) note(f fact) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.shown == nil {
		x.shown = facts{}
	}
	x.shown[f] = true
}

// learn adds the facts of a run, and reports whether one of them is new.
func (e *exploration) learn(x *execution) bool {
	x.noteTouchedKeys()
	before := len(e.known)
	maps.Copy(e.known, x.shown)
	return len(e.known) > before
}

func (x *execution) noteTouchedKeys() {
	for end, keys := range x.setupKeys {
		for _, key := range keys {
			label := x.recorder.labels.Argument(key)
			if slices.ContainsFunc(x.recorder.trace, func(e trace.Event) bool { return mayTouch(e.Command, label) }) {
				x.note(fact{kind: keyIsTouched, at: end})
			}
		}
	}
}

// mayTouch reports whether a command can depend on a key. A script may build the name from its first part.
func mayTouch(c trace.Command, key string) bool {
	switch c.Name {
	case "keys", "scan", "dbsize", "randomkey":
		return true
	case "eval", "eval_ro":
		first, _, _ := strings.Cut(key, ":")
		if len(c.Args) > 0 && (strings.Contains(c.Args[0], "'"+first) || strings.Contains(c.Args[0], `"`+first)) {
			return true
		}
	}
	return slices.Contains(c.Args, key) || slices.ContainsFunc(c.Transaction, func(c trace.Command) bool { return mayTouch(c, key) })
}

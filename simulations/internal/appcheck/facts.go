package appcheck

import (
	"maps"
	"slices"
	"time"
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
	before := len(e.known)
	maps.Copy(e.known, x.shown)
	return len(e.known) > before
}

// watchSetupKeys is called before the first step. Only the server knows which keys a script uses.
func (x *execution) watchSetupKeys() {
	x.setupKeys = x.expiringKeys()
	if len(x.setupKeys) > 0 {
		x.server.Observe(x.noteTouchedKeys)
	}
}

// seeAllKeys are the commands that can depend on a key without naming it.
var seeAllKeys = []string{"KEYS", "SCAN", "DBSIZE", "RANDOMKEY", "SORT", "SORT_RO"}

func (x *execution) noteTouchedKeys(command string, args []string) {
	if x.phase.Load() != running {
		return
	}
	touches := func(key string) bool { return slices.Contains(seeAllKeys, command) || slices.Contains(args, key) }
	for end, keys := range x.setupKeys {
		if slices.ContainsFunc(keys, touches) {
			x.note(fact{kind: keyIsTouched, at: end})
		}
	}
}

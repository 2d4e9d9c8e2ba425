package appcheck

import (
	"strings"
	"time"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/i18n"
)

// Unlimited is a number of preemptions that no run reaches.
const Unlimited = 1 << 30

// Bounds limits an exploration. Start with DefaultBounds.
type Bounds struct {
	Expiries    int // pauses until a TTL or a deadline ends
	Delays      int // pauses until another process wakes up
	MaxPause    time.Duration
	Faults      int
	Kinds       faults.Kinds
	Preemptions int
	TimeLimit   time.Duration // simulated time of one run, without its expiries
	MaxSteps    int           // of all runs together

	WholePause          bool // a pause of the whole of MaxPause is tried, even if nothing ends in it
	TrustsSubscriptions bool // no process is overtaken just before it subscribes
	EnoughSteps         int  // replaces MaxSteps once every required run was tried; 0: it does not

	AddsRandomRuns     bool          // a long search also tries random runs, which do not count towards MaxSteps
	RepeatsSmallSearch bool          // a search with few runs is repeated, because a select may choose differently
	Sample             time.Duration // only random runs are tried, for at least so much real time; 0: the runs are searched
	Deadline           time.Time     // in real time, at which the exploration stops; zero: there is none

	assertsAtOnce    bool // of a replay, whose other bounds are lifted: see followsGoroutines
	ignoresDeadlines bool // no pause lasts until a deadline
}

// DefaultBounds returns the bounds of a test without options.
func DefaultBounds() Bounds {
	const kinds = faults.KindCrash | faults.KindLostRequest | faults.KindLostReply | faults.KindPause | faults.KindFailedCall
	return Bounds{Expiries: 1, Delays: 1, MaxPause: NoMaxPause, Kinds: kinds, Preemptions: Unlimited, TimeLimit: 5 * time.Minute, MaxSteps: 300_000}
}

func (b Bounds) check() error {
	switch {
	case b.Expiries < 0 || b.Faults < 0 || b.Preemptions < 0:
		return i18n.Errorf(negativeBound)
	case b.MaxPause < 0:
		return i18n.Errorf("the option MaxPause must not be negative")
	case b.Sample < 0:
		return i18n.Errorf("the duration of the option Sample must be positive")
	case b.TimeLimit <= 0 || b.MaxSteps <= 0:
		return i18n.Errorf(missingLimit)
	case b.Kinds == 0 || b.Kinds&^faults.AllKinds != 0:
		var options []string
		for _, kind := range faults.AllKinds.Members() {
			options = append(options, kind.Option)
		}
		return i18n.Errorf(unknownKind, strings.Join(options, i18n.TextIn("enumeration", ", ")))
	}
	return nil
}

// String says what an exploration tries, in the language of the output: "up to 1 expiry, no fault".
func (b Bounds) String() string {
	comma := i18n.TextIn("clauses", ", ")
	text := i18n.Count(b.Expiries, i18n.Mark("no forced expiry"), i18n.Mark("up to 1 expiry"), i18n.Mark("up to %d expiries")) +
		comma + i18n.Count(b.Faults, i18n.Mark("no fault"), i18n.Mark("up to 1 fault"), i18n.Mark("up to %d faults"))
	if b.Faults > 0 {
		var names []string
		for _, kind := range b.Kinds.Members() {
			names = append(names, i18n.Lookup(kind.Name))
		}
		text += " (" + strings.Join(names, comma) + ")"
	}
	if b.Expiries+b.Delays > 0 && b.MaxPause != NoMaxPause {
		text += comma + i18n.Sprintf("no pause longer than %s", b.MaxPause)
	}
	if b.Preemptions < Unlimited {
		text += comma + i18n.Count(b.Preemptions, i18n.Mark("no preemption"), i18n.Mark("up to 1 preemption"), i18n.Mark("up to %d preemptions"))
	}
	return text
}

package appcheck

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/translate"
)

// Kinds is a set of kinds of faults.
type Kinds uint

// The kinds of faults.
const (
	Crash Kinds = 1 << iota
	LostRequest
	LostReply
	Pause
	Failover
	LateRequest
	ReadTimeout
	SlowReply
	LateSubscription

	allKinds = LateSubscription<<1 - 1
)

var kindNames = []string{
	"crash", "lost request", "lost reply", "pause", "failover of Redis",
	"late request", "read timeout", "slow reply", "late subscription",
}

var kindOf = map[sim.Fault]Kinds{
	sim.Crash: Crash, sim.CrashAfter: Crash, sim.LoseRequest: LostRequest, sim.LoseReply: LostReply, sim.PauseAfter: Pause,
	sim.LateRequest: LateRequest, sim.TimeOut: ReadTimeout, sim.SlowReply: SlowReply, sim.LateSubscription: LateSubscription,
}

// Unlimited is a number of preemptions that no run reaches.
const Unlimited = 1 << 30

// Bounds limits an exploration. Start with DefaultBounds.
type Bounds struct {
	Expiries    int
	Delays      int // how often processes are late by up to maxDelay while another one sleeps, without an expiry
	Faults      int
	Kinds       Kinds
	Preemptions int
	TimeLimit   time.Duration // simulated time of one run, without its expiries
	MaxSteps    int           // of all runs together
}

// DefaultBounds returns the bounds of a test without options.
func DefaultBounds() Bounds {
	return Bounds{Expiries: 1, Kinds: Crash | LostRequest | LostReply | Pause, Preemptions: Unlimited, TimeLimit: 5 * time.Minute, MaxSteps: 300_000}
}

func (b Bounds) check() error {
	switch {
	case b.Expiries < 0 || b.Faults < 0 || b.Preemptions < 0:
		return errors.New(negativeBound)
	case b.TimeLimit <= 0 || b.MaxSteps <= 0:
		return errors.New(missingLimit)
	case b.Kinds == 0 || b.Kinds&^allKinds != 0:
		return errors.New(unknownKind)
	}
	return nil
}

// String says what an exploration tries, in the language of the output: "up to 1 expiry, no fault".
func (b Bounds) String() string {
	comma := translate.Text(", ")
	text := upTo(b.Expiries, "expiry", "expiries") + comma + upTo(b.Faults, "fault", "faults")
	if b.Faults > 0 {
		var names []string
		for i, name := range kindNames {
			if b.Kinds&(1<<i) != 0 {
				names = append(names, translate.Text(name))
			}
		}
		text += " (" + strings.Join(names, comma) + ")"
	}
	if b.Preemptions < Unlimited {
		text += comma + upTo(b.Preemptions, "preemption", "preemptions")
	}
	return text
}

func upTo(n int, one, many string) string {
	switch n {
	case 0:
		return translate.Text("no " + one)
	case 1:
		return translate.Text("up to 1 " + one)
	}
	return translate.Text(fmt.Sprintf("up to %d %s", n, many))
}

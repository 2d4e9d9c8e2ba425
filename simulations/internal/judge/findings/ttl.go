package findings

import (
	"time"

	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// LeaseOfTest is long enough for locks that round their leases to seconds.
const LeaseOfTest = time.Second

// LongestForAllRaces is the longest lease with which all races run in real time.
const LongestForAllRaces = 10 * time.Second

// SecondTTL is the second of the two TTLs with which the judge measures a lock's lease. Its fraction shows how a lock rounds.
const SecondTTL = 2*world.TTL + 700*time.Millisecond

// TTLChoice says which TTL a program's races use in real time, and why.
type TTLChoice struct {
	TTL    time.Duration
	Flaw   TTLFlaw       // what goes wrong with LeaseOfTest
	Waited time.Duration // the longest wait for a renewal, with any TTL
}

// IsLonger reports whether the judge has chosen more than LeaseOfTest.
func (c TTLChoice) IsLonger() bool { return c.TTL > LeaseOfTest }

// TTLFlaw says why a watchdog can't be tested with some TTL.
type TTLFlaw int

const (
	NoFlaw TTLFlaw = iota
	RefusesTTL
	WrongLease
	Spins
	NotRenewedInTime
)

var flawClauses = map[TTLFlaw]string{
	RefusesTTL:       i18n.Mark("the lock refused the attempt"),
	WrongLease:       i18n.Mark("the lease did not match the TTL"),
	Spins:            i18n.Mark("the watchdog sent commands without a pause"),
	NotRenewedInTime: i18n.Mark("the watchdog did not renew the lease in time"),
}

// Clause completes a sentence that begins with "With a TTL of 1s,".
func (f TTLFlaw) Clause() string { return i18n.Lookup(flawClauses[f]) }

// Sentence says why the judge has chosen a longer TTL.
func (c TTLChoice) Sentence() string {
	return i18n.Sprintf("With a TTL of %s, %s, so the judge chose a TTL of %s.", LeaseOfTest, c.Flaw.Clause(), c.TTL)
}

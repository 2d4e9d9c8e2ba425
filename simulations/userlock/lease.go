package userlock

import (
	"math"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/world"
)

// The judge measures the lease for two TTLs. The second has a fraction, which shows how a lock rounds.
const (
	firstTTL  = world.TTL
	secondTTL = 2*world.TTL + 700*time.Millisecond
)

// A lease outside of these limits is taken for a mistake, such as a wrong unit, and breaks a promise.
const (
	shortestConstant = time.Second
	longestLease     = 15 * time.Minute
	largestFactor    = 4
)

// leaseRule says how the lease of a lock follows from the TTL. The zero value: the lease should be the TTL.
type leaseRule struct {
	leaseOf  func(ttl time.Duration) time.Duration // nil: at most the TTL
	constant bool
	sentence string // for the user
}

// leaseRuleOf finds the rule from the leases for firstTTL and secondTTL, which may be wrong by the tolerance.
func leaseRuleOf(first, second, tolerance time.Duration) leaseRule {
	near := func(a, b time.Duration) bool { return (a - b).Abs() <= tolerance }
	if rounded := first.Round(time.Second / 2); near(first, rounded) {
		first = rounded
	}
	margin, factor := first-firstTTL, float64(first)/float64(firstTTL)
	switch growth := second - first; {
	case first < shortestConstant || first > longestLease:
	case near(growth, 0):
		constant := func(time.Duration) time.Duration { return first }
		return leaseRule{constant, true, i18n.Sprintf("The lease is always %s, whatever the TTL.", trace.Seconds(first))}
	case margin < 0: // a holder may rely on its TTL
	case near(growth, secondTTL-firstTTL) && margin == 0:
	case near(growth, secondTTL-firstTTL):
		return withMargin(margin, i18n.Text("the TTL"), func(ttl time.Duration) time.Duration { return ttl })
	case near(growth, roundUp(secondTTL)-firstTTL):
		return withMargin(margin, i18n.Text("the TTL in whole seconds (rounded up)"), roundUp)
	case near(growth, secondTTL.Truncate(time.Second)-firstTTL):
		return withMargin(margin, i18n.Text("the TTL in whole seconds (rounded down)"), func(ttl time.Duration) time.Duration { return ttl })
	case margin == 0:
	case factor <= largestFactor && math.Abs(float64(second)-factor*float64(secondTTL)) <= float64(time.Second):
		multiple := func(ttl time.Duration) time.Duration { return time.Duration(math.Ceil(factor * float64(ttl))) }
		return leaseRule{leaseOf: multiple, sentence: i18n.Sprintf("The lease is %.3g times the TTL.", factor)}
	}
	return leaseRule{}
}

// withMargin returns the rule of a lock that adds a margin to the TTL after it has converted it. Rounding down needs no
// conversion here, because a lease may be up to a second shorter than expected.
func withMargin(margin time.Duration, converted string, convert func(time.Duration) time.Duration) leaseRule {
	rule := leaseRule{leaseOf: func(ttl time.Duration) time.Duration { return convert(ttl) + margin }}
	rule.sentence = i18n.Sprintf("The lease is %s.", converted)
	if margin > 0 {
		rule.sentence = i18n.Sprintf("The lease is %s plus %s.", converted, trace.Seconds(margin))
	}
	return rule
}

func roundUp(d time.Duration) time.Duration { return (d + time.Second - 1).Truncate(time.Second) }

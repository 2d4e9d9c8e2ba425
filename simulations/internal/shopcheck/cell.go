package shopcheck

import (
	"slices"
	"testing"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// Mark is what the lesson's table says about a handler in a situation.
type Mark int

const (
	Right         Mark = iota // in every run that was tried
	SoldTwice                 // in the simplest run that damages the data
	NotSold                   // in that run, the ticket has left the stock, and no buyer has it
	NotApplicable             // the fault is one of Redis, which the handler does not use
)

// String returns the text of a cell, in the language of the output.
func (m Mark) String() string {
	return [...]string{Right: "✅", SoldTwice: i18n.Text("twice"), NotSold: i18n.Text("unsold"), NotApplicable: "–"}[m]
}

// ExploreCell is Explore for a cell of the table, and also returns its mark.
func ExploreCell(t *testing.T, h Handler, s Situation) (appcheck.Result, Mark, error) {
	result, err := Explore(t, h, s)
	usesRedis := slices.ContainsFunc(result.Trace, func(e trace.Event) bool { return e.Kind == trace.Carried })
	switch {
	case err != nil:
		return result, Right, err
	case s.Bounds.Kinds == appcheck.Failover && !usesRedis:
		return result, NotApplicable, nil
	case result.Failure == "":
		return result, Right, nil
	}
	mark := NotSold
	s.observe = func(o Outcome) {
		if s.oversold(o) {
			mark = SoldTwice
		}
	}
	_, err = Replay(t, h, s, result.Schedule)
	return result, mark, err
}

// oversold reports whether a ticket has two buyers, or has a buyer and is still for sale.
func (s Situation) oversold(o Outcome) bool { return len(o.Tickets)+max(o.Stock, 0) > s.Stock }

package shopcheck

import "redislocklab/simulations/internal/support/i18n"

// damage is what is wrong after a run. The zero value means that nothing is.
type damage struct {
	kind damageKind
	text string // in the language of the output
}

// damageKind decides which rule of a task a run has broken.
type damageKind int

const (
	noDamage    damageKind = iota
	wrongData              // the stock or the money does not add up
	duplicate              // a buyer has a second ticket, or a report was started too often
	wrongAnswer            // the handler's result contradicts the data
	unserved               // a request has not succeeded, or a report was not sent
	overdue                // a request has not returned within the time limit
)

// rules maps a kind of damage to the rule that it breaks. i18n.Lookup translates the rules.
type rules map[damageKind]string

// brokenRule returns a line that states the rule for this kind of damage, or "" if there is none. The rules of a
// situation with faults are about those faults, so a run without one has not broken them.
func (s Situation) brokenRule(kind damageKind, faults int) string {
	if s.rules[kind] == "" || s.Bounds.Faults > 0 && faults == 0 {
		return ""
	}
	return i18n.Sprintf("The rule: %s", i18n.Lookup(s.rules[kind])) + "\n"
}

// Outcome is the data after a run.
type Outcome struct {
	Stock     int
	Tickets   []string // their buyers
	Confirmed []bool   // for each request: its handler has returned nil
}

// Damage says what is wrong with an outcome, in the language of the output; "": nothing. A ticket without a
// confirmation is no damage, because a process can crash after its commit.
func (s Situation) Damage(o Outcome) string { return s.damage(o).text }

func (s Situation) damage(o Outcome) damage {
	sold, tickets := len(o.Tickets), map[string]int{}
	switch {
	case sold > s.Stock && s.Stock == 1:
		return damage{wrongData, i18n.Sprintf("%d tickets sold, but there was only 1", sold)}
	case sold > s.Stock:
		return damage{wrongData, i18n.Sprintf("%d tickets sold, but there were only %d", sold, s.Stock)}
	}
	for _, buyer := range o.Tickets {
		tickets[buyer]++
		if tickets[buyer] > 1 {
			return damage{duplicate, i18n.Sprintf("%s has 2 tickets, but each buyer may have only 1", buyer)}
		}
	}
	sales := 0
	for i, request := range s.Requests {
		if !o.Confirmed[i] {
			continue
		}
		if tickets[request.Buyer] == 0 {
			return damage{wrongAnswer, i18n.Sprintf("a sale to %s was reported but not stored", request.Buyer)}
		}
		sales++
	}
	switch {
	case o.Stock != s.Stock-sold:
		return damage{wrongData, i18n.Sprintf("the stock went from %d to %d, but the number of tickets sold is %d", s.Stock, o.Stock, sold)}
	case sold < s.MinTickets:
		return damage{unserved, i18n.Text("a buyer got no ticket, although one was available")}
	case sales < s.MinSales:
		return damage{unserved, i18n.Sprintf("%d of %d requests succeeded, but at least %d must", sales, len(s.Requests), s.MinSales)}
	}
	return damage{}
}

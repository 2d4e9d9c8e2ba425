package shopcheck

import "redislocklab/simulations/internal/i18n"

// Outcome is the data after a run.
type Outcome struct {
	Stock     int
	Tickets   []string // their buyers
	Confirmed []bool   // for each request: its handler has returned nil
}

// Damage says what is wrong with an outcome, in the language of the output; "": nothing. A ticket without a
// confirmation is no damage, because a process can crash after its commit.
func (s Situation) Damage(o Outcome) string {
	sold, tickets := len(o.Tickets), map[string]int{}
	switch {
	case sold > s.Stock && s.Stock == 1:
		return i18n.Sprintf("%d tickets sold, but there was only 1", sold)
	case sold > s.Stock:
		return i18n.Sprintf("%d tickets sold, but there were only %d", sold, s.Stock)
	}
	for _, buyer := range o.Tickets {
		tickets[buyer]++
		if tickets[buyer] > 1 {
			return i18n.Sprintf("%s has 2 tickets, but each buyer may have only 1", buyer)
		}
	}
	sales := 0
	for i, request := range s.Requests {
		if !o.Confirmed[i] {
			continue
		}
		if tickets[request.Buyer] == 0 {
			return i18n.Sprintf("a sale to %s was reported, but not stored", request.Buyer)
		}
		sales++
	}
	switch {
	case o.Stock != s.Stock-sold:
		return i18n.Sprintf("the stock went from %d to %d, but the number of tickets sold is %d", s.Stock, o.Stock, sold)
	case sold < s.MinTickets:
		return i18n.Text("a buyer got no ticket, although there was one")
	case sales < s.MinSales:
		return i18n.Sprintf("%d of %d requests succeeded, but at least %d must", sales, len(s.Requests), s.MinSales)
	}
	return ""
}

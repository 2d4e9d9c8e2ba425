package shopcheck

import (
	"maps"
	"slices"

	"redislocklab/simulations/internal/i18n"
)

// Price is the amount of every order.
const Price = 60

// books is the money after a run of the payment.
type books struct {
	funds, balance int            // of the wallet, before and after
	paid           map[string]int // by order
	refused        []string       // the orders that got shop.ErrNoFunds
	settled        bool           // every request has an answer
}

// damage says what is wrong with the books, in the language of the output; "": nothing. A debit without its payment is
// no damage until the books are settled, because a process can crash between the two.
func (b books) damage() string {
	paid, debited := 0, b.funds-b.balance
	for _, order := range slices.Sorted(maps.Keys(b.paid)) {
		if b.paid[order] != Price {
			return i18n.Sprintf("order %s costs %d, but %d was paid, and %d debited", order, Price, b.paid[order], debited)
		}
		paid += Price
	}
	for _, order := range b.refused {
		if b.paid[order] > 0 {
			return i18n.Sprintf("order %s was refused for lack of funds, but paid", order)
		}
	}
	switch {
	case paid > debited || b.settled && paid < debited:
		return i18n.Sprintf("%d was paid, but %d debited", paid, debited)
	case len(b.refused) > 0 && b.balance >= Price:
		return i18n.Sprintf("order %s was refused, although the balance is %d", b.refused[0], b.balance)
	}
	return ""
}

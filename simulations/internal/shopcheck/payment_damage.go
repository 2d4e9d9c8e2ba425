package shopcheck

import (
	"maps"
	"slices"

	"redislocklab/simulations/internal/i18n"
)

// Price is the amount of every order.
const Price = 60

// Books is the money after a run of the payment.
type Books struct {
	Funds, Balance int            // of the wallet, before and after
	Paid           map[string]int // by order
	Refused        []string       // the orders that got shop.ErrNoFunds
	Settled        bool           // every request has an answer
}

// Damage says what is wrong with the books, in the language of the output; "": nothing. A debit without its payment is
// no damage until the books are settled, because a process can crash between the two.
func (b Books) Damage() string {
	paid, debited := 0, b.Funds-b.Balance
	for _, order := range slices.Sorted(maps.Keys(b.Paid)) {
		if b.Paid[order] != Price {
			return i18n.Sprintf("order %s costs %d, but %d was paid, and %d debited", order, Price, b.Paid[order], debited)
		}
		paid += Price
	}
	for _, order := range b.Refused {
		if b.Paid[order] > 0 {
			return i18n.Sprintf("order %s was refused for lack of funds, but paid", order)
		}
	}
	switch {
	case paid > debited || b.Settled && paid < debited:
		return i18n.Sprintf("%d was paid, but %d debited", paid, debited)
	case len(b.Refused) > 0 && b.Balance >= Price:
		return i18n.Sprintf("order %s was refused, although the balance is %d", b.Refused[0], b.Balance)
	}
	return ""
}

package cause

import "redislocklab/simulations/internal/i18n"

// Culprit is the kind of code that a sentence about a cause blames.
type Culprit int

// The kinds of code that the lab judges.
const (
	Lock    Culprit = iota
	Handler         // of the ticket shop
)

// Noun is for a format that has the article: "The %s ends the process".
func (c Culprit) Noun() string {
	if c == Handler {
		return i18n.TextIn("culprit", "handler")
	}
	return i18n.TextIn("culprit", "lock")
}

// Name has the article: "%s needs Go 1.99".
func (c Culprit) Name() string {
	if c == Handler {
		return i18n.TextIn("culprit", "the handler")
	}
	return i18n.TextIn("culprit", "the lock")
}

// OpensConnection is the sentence for OwnConnection. The address may be unknown; at is the line that connects.
func (c Culprit) OpensConnection(address, at string) string {
	if address == "" {
		return i18n.Sprintf("%s opens its own connection (%s)", c.Name(), at)
	}
	return i18n.Sprintf("%s opens its own connection to %s (%s)", c.Name(), address, at)
}

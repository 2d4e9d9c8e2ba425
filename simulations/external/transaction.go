package external

import (
	"errors"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

// transaction is what a connection has sent after MULTI. The server gets each command at once, because it may refuse to
// queue it. But only EXEC is a step of the run.
type transaction struct {
	commands [][]string
	failed   bool // the lab has answered one of them with an error
}

// answerInTransaction answers MULTI, EXEC and DISCARD, and the commands between them.
func (c *connection) answerInTransaction(name string, command []string) {
	answer := func(value any) { write(c.out, value, c.version) }
	end := func() { c.multi, c.transactions = nil, c.transactions+1 }
	switch {
	case c.multi == nil && name == "multi":
		c.multi = new(transaction)
		answer(status("OK"))
	case c.multi == nil:
		answer(errors.New("ERR " + strings.ToUpper(name) + " without MULTI"))
	case name == "multi":
		answer(errors.New("ERR MULTI calls can not be nested"))
	case name == "watch":
		answer(errors.New("ERR WATCH inside MULTI is not allowed"))
	case name == "discard":
		end()
		answer(status("OK"))
	case name == "exec" && c.multi.failed:
		end()
		answer(serverError("EXECABORT Transaction discarded because of previous errors."))
	case name == "exec":
		c.forward(&request{commands: c.multi.commands, transaction: true})
		end()
	case isSubscription(name) || isOwn(command) && name != "ping" && name != "info":
		c.multi.failed = true
		answer(c.process.reject(i18n.Sprintf("the program sends %s after MULTI, which the lab does not support", strings.ToUpper(name))))
	default:
		r := &request{commands: append(slices.Clone(c.multi.commands), c.process.databases.separate(c.database, command)), queued: true}
		if c.forward(r) {
			c.multi.commands = r.commands
		} else {
			c.multi.failed = true
		}
	}
}

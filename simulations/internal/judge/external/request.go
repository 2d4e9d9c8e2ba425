package external

import (
	"github.com/redis/go-redis/v9"
)

// request is what a program sends at once: a command, or several in a pipeline or in a transaction.
type request struct {
	commands    [][]string
	transaction bool // EXEC has followed the commands
	queued      bool // the commands have followed MULTI, and only the last one has no reply yet
	from        origin
	answer      chan reply
}

// origin is a connection of the program, with its state at the time of a request.
type origin struct {
	*connection
	version      int // of the protocol
	transactions int // how many have ended with EXEC or DISCARD
}

// reply has the reply to each command. A transaction has one reply, which is a list.
type reply struct {
	values     []any
	err        string // the reply to everything
	first      error  // the first error among the replies
	disconnect bool   // the connection breaks instead
	arrived    bool   // Redis has executed the request, and err stands for a lost reply
}

// store gives a command the value of its reply, as go-redis does.
func store(cmd *redis.Cmd, value any) {
	err, _ := value.(error)
	if value == nil {
		err = redis.Nil
	}
	if err != nil {
		value = nil
	}
	cmd.SetVal(value)
	cmd.SetErr(err)
}

package external

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/support/resp"
)

// link is the connection to the server that belongs to one connection of the program, during one run. It has one command
// in flight at a time.
type link struct {
	net     net.Conn
	owner   io.Closer     // closes net
	program net.Conn      // which gets the messages of subscriptions
	timeout time.Duration // for a reply that Redis does not block; not positive: none

	replies chan resp.Reply
	broken  chan struct{} // closed when the last reply has been read
	err     error         // why it is broken
	closed  atomic.Bool   // by the lab

	subscribes  atomic.Bool  // it has sent a subscription
	quiet       atomic.Bool  // the program has already got the confirmations
	unconfirmed atomic.Int64 // how many subscriptions of the command in flight

	// The state of the connection in the server.
	version      int
	transactions int  // see origin
	queued       int  // how many commands, including MULTI
	watching     bool // since WATCH
	lostWatch    bool // the link before this one broke while it was watching
}

// read passes on what the server sends, until the link breaks.
func (l *link) read() {
	defer close(l.broken)
	for in := bufio.NewReader(l.net); ; {
		reply, err := resp.ReadReply(in)
		if err != nil {
			l.err = err
			if l.subscribes.Load() && !l.closed.Load() {
				_ = l.program.Close() // so that its client subscribes again
			}
			return
		}
		if l.subscribes.Load() && l.passOn(reply) {
			continue
		}
		select {
		case l.replies <- reply:
		default: // no command waits for it
		}
	}
}

// close ends the link, and the command in flight.
func (l *link) close() {
	l.closed.Store(true)
	_ = l.owner.Close()
}

func (l *link) isBroken() bool {
	select {
	case <-l.broken:
		return true
	default:
		return l.closed.Load()
	}
}

// blocking has the commands that Redis may block.
var blocking = strings.Fields("blpop brpop blmove blmpop brpoplpush bzpopmin bzpopmax bzmpop xread xreadgroup wait waitaof")

func blocks(command []string) bool { return slices.Contains(blocking, strings.ToLower(command[0])) }

// send returns the reply to a command. An error means that there is none.
func (l *link) send(command ...string) (resp.Reply, error) {
	if _, err := l.net.Write(resp.Encode(command)); err != nil {
		l.close()
		return resp.Reply{}, err
	}
	reply, err := l.receive(blocks(command))
	if l.version == 3 && string(reply.Text) == "*-1\r\n" { // only miniredis sends this, and clients take it for an empty list
		reply.Text = resp.Encoded("_\r\n")
	}
	if name := strings.ToLower(command[0]); l.queued == 0 && reply.Value == "OK" && (name == "watch" || name == "unwatch") {
		l.watching = name == "watch"
		l.lostWatch = l.lostWatch && l.watching
	}
	return reply, err
}

func (l *link) receive(mayBlock bool) (resp.Reply, error) {
	var late <-chan time.Time
	if l.timeout > 0 && !mayBlock {
		late = time.After(l.timeout)
	}
	select {
	case reply := <-l.replies:
		return reply, nil
	case <-l.broken:
		if len(l.replies) > 0 {
			return <-l.replies, nil
		}
		return resp.Reply{}, l.err
	case <-late:
		l.close()
		return resp.Reply{}, os.ErrDeadlineExceeded
	}
}

// require sends a command of the lab, which must succeed.
func (l *link) require(command ...string) error {
	reply, err := l.send(command...)
	if refusal, refused := reply.Value.(resp.Error); refused {
		return fmt.Errorf("the server refuses %s: %s", command[0], string(refusal))
	}
	return err
}

// catchUp sends what the lab has answered itself since the last command: HELLO, and the end of a transaction that was
// discarded or lost.
func (l *link) catchUp(from origin) (err error) {
	if l.transactions != from.transactions {
		if l.queued > 0 {
			err = l.require("DISCARD")
		} else if l.watching {
			err = l.require("UNWATCH")
		}
		l.endTransaction()
		l.transactions = from.transactions
	}
	if err == nil && l.version != from.version {
		l.version, err = from.version, l.require("HELLO", strconv.Itoa(from.version))
	}
	return err
}

func (l *link) endTransaction() { l.queued, l.watching, l.lostWatch = 0, false, false }

// queue sends MULTI and the commands, unless the server has them already. It returns the last reply.
func (l *link) queue(commands [][]string) (reply resp.Reply, err error) {
	for _, command := range slices.Concat([][]string{{"MULTI"}}, commands)[l.queued:] {
		l.queued++
		reply, err = l.send(command...)
		if err != nil {
			break
		}
	}
	return reply, err
}

// exec executes a transaction.
func (l *link) exec(commands [][]string) (resp.Reply, error) {
	if l.lostWatch {
		return resp.Reply{}, errors.New("the connection broke after WATCH")
	}
	if _, err := l.queue(commands); err != nil {
		return resp.Reply{}, err
	}
	defer l.endTransaction()
	return l.send("EXEC")
}

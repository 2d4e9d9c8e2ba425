// Package trace defines the record of a run as data: a Trace is a list of Events. The oracle records
// it; drawing and picture render it. encoding/json writes it, with times in nanoseconds, and reads it
// back.
//
// meaning.go says what a reply means to a lock, such as "acquired" instead of "0", if that is certain. token.go recognizes
// owner tokens, so that runs with different ones can be compared.
package trace

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Trace is the record of a run, in order.
type Trace []Event

// Event is one thing that happened, and the state after it. Its Kind says which of the fields from
// Actor to Command are set.
type Event struct {
	At    time.Duration `json:"at"` // since the start of the run
	Kind  Kind          `json:"kind"`
	Actor string        `json:"process,omitempty"` // "A"; "" if no process caused the event
	Node  string        `json:"node,omitempty"`    // the Redis server, if there are several: "1"
	Call  string        `json:"call,omitempty"`    // "TryLock"
	Error string        `json:"error,omitempty"`   // that the call returned
	Fence string        `json:"fence,omitempty"`   // the fencing token of a write; "" if the lock has none
	Jump  time.Duration `json:"jump,omitempty"`    // of a server's clock
	Lasts time.Duration `json:"lasts,omitempty"`   // a pause in the run of an application
	Delay time.Duration `json:"delay,omitempty"`   // on a slow network, Command was sent this long before At

	Command Command      `json:"command,omitzero"`
	Source  string       `json:"source,omitempty"` // the line of the lock that sent Command: "lock.go:71"; "" if the lock is not written in Go
	Callers *[32]uintptr `json:"-"`                // of that line, until the run is reported

	Owner string        `json:"owner,omitempty"` // the actual owner of the lock; "" if there is none
	Ends  time.Duration `json:"ends,omitempty"`  // when the owner's lease ends; 0 if it never ends, or if there is no owner
	Nodes []Lease       `json:"nodes,omitempty"` // the lease on each server
	Doing []Doing       `json:"doing,omitempty"` // what each process does: A, B, …

	Believe string `json:"believe,omitempty"` // the processes whose lock last reported that they hold it: "AB"

	Conflict Conflict `json:"conflict,omitzero"` // how the event breaks a promise; zero if it breaks none
	Against  int      `json:"against,omitempty"` // the earlier event that it conflicts with, counted from 1; 0 if there is none

}

// Kind is the kind of an event.
type Kind string

const (
	Carried      Kind = "carried out"   // Command, with its reply
	Sent         Kind = "sent"          // Command, and Redis delays its reply: it blocks
	Lost         Kind = "lost"          // Command never arrived
	NotSent      Kind = "not sent"      // Command, because its context has ended
	ReplyLost    Kind = "reply lost"    // of the previous command
	Resent       Kind = "sent again"    // the previous command, by the client: its reply was lost
	Delayed      Kind = "delayed"       // Command has not arrived yet; the client may have given it up
	ArrivedLate  Kind = "arrived late"  // a Delayed command, which the next event shows
	TimedOut     Kind = "timed out"     // the client notices that a reply was lost
	ReplyDelayed Kind = "reply delayed" // of the previous command
	ReplyArrived Kind = "reply arrived" // after ReplyDelayed
	Subscribed   Kind = "subscribed"    // Command, such as SUBSCRIBE or UNSUBSCRIBE; with the reply "delayed", it has no effect yet
	Unsubscribed Kind = "unsubscribed"  // the process closed the connection of a subscription, and still waits
	Published    Kind = "published"     // Command, a PUBLISH in the script of the previous command
	Entered      Kind = "entered"       // the critical section; Call is set only if it has succeeded without sending a command
	Told         Kind = "told"          // the lock reported its loss to the process
	Failed       Kind = "failed"        // Call returned Error
	Busy         Kind = "busy"          // the process should make a call, and Call has not returned
	Accepted     Kind = "accepted"      // a write, with Fence
	Refused      Kind = "refused"       // a write, because of its Fence
	Stopped      Kind = "stopped"       // the process is paused; before Command, if that is set
	WentOn       Kind = "went on"       // the paused process resumes
	Crashed      Kind = "crashed"       // the process
	CutOff       Kind = "cut off"       // the process cannot reach Redis
	Healed       Kind = "healed"        // the process can reach Redis again
	StillSends   Kind = "still sends"   // Command, although the program of the process has ended
	StillWorks   Kind = "still works"   // the process still works long after KeyLost; Command is its last renewal
	LeaseEnded   Kind = "lease ended"   // it expired
	StillFree    Kind = "still free"    // the lock, although a process waits for it
	Detached     Kind = "detached"      // the replica of Node receives no more writes
	FailedOver   Kind = "failed over"   // Node, to its replica
	NodeCrashed  Kind = "node crashed"  // Node refuses connections
	NodeRestarts Kind = "node restarts" // without data
	KeyLost      Kind = "key lost"      // Redis no longer has the lock's key, although its lease has not expired
	ClockJumped  Kind = "clock jumped"  // that of Node, by Jump
	Stepped      Kind = "step"          // of an application: Call describes it, and Command.Reply its result
	KeyExpired   Kind = "key expired"   // in the run of an application; Call is the key
)

// UnlockWithEndedContext is the Call of a Failed event if Unlock sent nothing, because the context that it got had
// ended.
const UnlockWithEndedContext = "Unlock with a context that has ended"

// ContextCheck is the Call of a Stopped event if the process had checked its context before the pause, and so sends a
// command after its deadline.
const ContextCheck = "the check of its context"

// LateStart is the Call of a Stopped event if the process has not begun, and starts after a crashed holder's lease.
const LateStart = "its start"

// These texts replace an error in Event.Error and Reply.Text. They are English in every language of the output.
const (
	GaveUp  = "gave up"  // the context has ended
	NoReply = "no reply" // the request or its reply was lost
)

// Lease is the state of the lock on one server. Its fields mean what they mean in an Event.
type Lease struct {
	Owner string        `json:"owner,omitempty"`
	Ends  time.Duration `json:"ends,omitempty"`
}

// Doing is what a process does from one event to the next.
type Doing string

const (
	Nothing  Doing = ""
	Working  Doing = "working"  // in the critical section
	Standing Doing = "standing" // paused, or ready to send a command while other processes run
)

// DoingOf is what the process does after the event.
func (e Event) DoingOf(process string) Doing {
	if process == "" || int(process[0]-'A') >= len(e.Doing) {
		return Nothing
	}
	return e.Doing[process[0]-'A']
}

// Believes reports whether the process believes that it holds the lock after the event.
func (e Event) Believes(process string) bool {
	return process != "" && strings.Contains(e.Believe, process)
}

// Command is a Redis command and its reply.
type Command struct {
	Name   string   `json:"name"`             // in lower case: "set"
	Args   []string `json:"args,omitempty"`   // without the name; a token is replaced by its owner: "A's"
	Script string   `json:"script,omitempty"` // its file name: "unlock.lua"; its SHA-1 if its text is unknown; "" if there is none
	Reply  Reply    `json:"reply,omitzero"`

	Transaction []Command `json:"transaction,omitempty"` // what EXEC executes

	// These tell the scripts of a trace apart.
	Sender string `json:"sender,omitempty"` // the function that sends a script without a file name: "Unlock"; "" if none is its own
	Number int    `json:"number,omitempty"` // among the scripts with the same name, or without any; 0 if the name is enough
	Code   string `json:"-"`                // the text or the SHA-1 of the script, until the run is reported
}

// Reply is the reply of Redis.
type Reply struct {
	Nil   bool   `json:"nil,omitempty"`
	Error bool   `json:"error,omitempty"`
	Text  string `json:"text,omitempty"` // the value, or the first word of an error; a token is replaced by its owner

	Message string `json:"message,omitempty"` // the whole text of an error in a script
}

// Commands counts the commands that were carried out or lost, without subscriptions.
func (tr Trace) Commands() (n int) {
	for _, e := range tr {
		if e.Kind == Carried || e.Kind == Lost {
			n++
		}
	}
	return n
}

// Seconds formats a time in seconds, to the millisecond: "10s", "9.9s".
func Seconds(d time.Duration) string {
	return strconv.FormatFloat(math.Round(d.Seconds()*1000)/1000, 'f', -1, 64) + "s"
}

// ordinaryKinds are the events of a run in which processes, the network and Redis work. A process may still be slow.
var ordinaryKinds = []Kind{
	Carried, Sent, Subscribed, Unsubscribed, Published, Entered, Told, Failed, Busy, Accepted, Refused, Stopped, WentOn,
	StillSends, StillWorks, LeaseEnded, StillFree, Stepped, KeyExpired,
}

// Has reports whether the run has an event of this kind.
func (t Trace) Has(kind Kind) bool {
	return slices.ContainsFunc(t, func(e Event) bool { return e.Kind == kind })
}

// HasFault reports whether a process, the network or a server has failed in the run. A pause does not count.
func (t Trace) HasFault() bool {
	return slices.ContainsFunc(t, func(e Event) bool { return !slices.Contains(ordinaryKinds, e.Kind) })
}

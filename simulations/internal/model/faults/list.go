// Package faults lists what can go wrong in a run. A fault is one value in All, with its letter, its words, the steps
// at which it applies, and its effect on a verdict. Package faultsim injects it.
//
// list.go has the faults, and fault.go explains their fields.
//
// # Adding a fault
//
//  1. In list.go, append an ID, a constant of the type Kinds, a value in All, and a trace.Kind if the event is new. Choose a
//     letter that no fault has, and that is none of a, b, d, f, i, m, p, t, v, w and x, which have other meanings in a schedule.
//     Set Excuses to what no lock can prevent after the event. If Redis refuses the command of Unlock, for example, the key
//     stays, and without KeyLeft the oracle would blame the lock.
//  2. Inject the fault in faultsim/hook.go. roundTrip.run has the phases of a command in order, and takeFault reports whether
//     the fault is due. Record the event with Record. If Redis does not execute the command, also add it to the history of the
//     process, as requestLost does; otherwise, the explorer merges states that are different. If the client gets an error, set
//     Unanswered of the process, and yield before you return it, as disconnect does. Timelines show the text of the error
//     untranslated, so keep it to a word or two.
//  3. Export the kind in locktest/options.go, and translate the new messages.
//  4. Run "go test ./simulations/internal/simulator/faultsim -update", and check the events of the new row in testdata/faults.golden there.
//  5. See the fault with make replay. Run "make explore STAGE=4 FAULTS=1", and the same for stages 3 and 5. If a lock breaks,
//     find out whether the lock is wrong, or an excuse is missing.
//  6. Run "go test -tags long -run TestReductions ./simulations/internal/check/explorer", which takes minutes, and make docs. Update the golden
//     files.
//
// The explorer, a replay, the game and locktest.Explore then have the fault. To use it in a race, add a method like
// LoseReplySomewhere to world/faults.go. A picture has no symbol for a new kind of event until you add one in picture/row.go.
package faults

import (
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// ID identifies a fault.
type ID int

const (
	None ID = iota
	Pause
	Crash
	CrashAfter
	LoseRequest
	LoseReply
	PauseAfter
	Resend
	LateRequest
	TimeOut
	SlowReply
	LateSubscription
	Failover
	CallWithoutEffect
	CallWithEffect
	CallWithLateEffect
)

// Kinds is a set of kinds of faults. Users can see the values, so a new one goes to the end.
type Kinds uint

const (
	KindCrash Kinds = 1 << iota
	KindLostRequest
	KindLostReply
	KindPause
	KindFailover
	KindLateRequest
	KindReadTimeout
	KindSlowReply
	KindLateSubscription
	KindResend
	KindFailedCall
)

var (
	crash      = Kind{KindCrash, "Crash", i18n.Mark("crash"), i18n.MarkIn("fault", "a crash")}
	failedCall = Kind{Bit: KindFailedCall, Option: "FailedCall", Name: i18n.Mark("failed call")}
	delay      = i18n.MarkIn("fault", "a delay")
)

// All has the faults in the order in which an exploration tries them. Callers must not change it.
var All = []Fault{
	{
		ID: Pause, Effect: i18n.Mark("the process is paused before it sends the command"),
		Events: []Event{
			{Kind: trace.Stopped, Words: i18n.Mark("paused"), Waits: true},
			{Kind: trace.WentOn, Words: i18n.Mark("resumes"), Waits: true},
		},
	},
	{
		ID: Crash, Letter: "c", Effect: i18n.Mark("the process crashes before it sends the command"),
		Clause: i18n.Mark("a process crashes"),
		Kind:   crash,
		Where:  AnyStep,
		Events: []Event{{Kind: trace.Crashed, Words: i18n.Mark("crashes")}},
	},
	{
		ID: CrashAfter, Letter: "k", Effect: i18n.Mark("Redis executes it, and then the process crashes"),
		Clause: i18n.Mark("a process crashes"),
		Kind:   crash,
		Where:  CommandOrCall,
	},
	{
		ID: LoseRequest, Letter: "q", Effect: i18n.Mark("the request is lost"),
		Clause: i18n.Mark("a request is lost"),
		Kind:   Kind{KindLostRequest, "LostRequest", i18n.Mark("lost request"), i18n.MarkIn("fault", "a lost request")},
		Events: []Event{{Kind: trace.Lost, Result: i18n.Mark("no reply"), Unanswered: true, Excuses: KeyLeft}},
	},
	{
		ID: LoseReply, Letter: "r", Effect: i18n.Mark("Redis executes it, but the reply is lost"),
		Clause: i18n.Mark("a reply is lost"),
		Kind:   Kind{KindLostReply, "LostReply", i18n.Mark("lost reply"), i18n.MarkIn("fault", "a lost reply")},
		Events: []Event{
			{Kind: trace.ReplyLost, Words: i18n.Mark("reply lost"), Waits: true, Unanswered: true, Excuses: EarlyLoss},
		},
	},
	{
		ID: PauseAfter, Letter: "s", Effect: i18n.Mark("Redis executes it, and then the process is paused"),
		Clause: i18n.Mark("a process is paused before a reply"),
		Kind:   Kind{KindPause, "Pause", i18n.Mark("pause"), i18n.MarkIn("fault", "a pause")},
		Where:  CommandOrCall,
	},
	{
		ID: Resend, Letter: "g", Effect: i18n.Mark("Redis executes it, the connection breaks, and the client sends it again"),
		Clause: i18n.Mark("a command is sent twice"),
		Kind:   Kind{Bit: KindResend, Option: "Resend", Name: i18n.Mark("resent command")},
		Where:  ResendableCommand, OnlyApplications: true,
		Events: []Event{{Kind: trace.Resent, Words: i18n.Mark("reply lost, resent"), Waits: true, Unanswered: true}},
	},
	{
		ID: Failover, Effect: i18n.Mark("Redis loses its latest writes"),
		Clause: i18n.Mark("Redis loses writes in a failover"),
		Kind:   Kind{Bit: KindFailover, Option: "Failover", Name: i18n.Mark("Redis failover")},
	},
	{
		ID: LateRequest, Letter: "l", Effect: i18n.Mark("the client gives up, and Redis executes the request later"),
		Clause: i18n.Mark("a request arrives late"),
		Kind:   Kind{KindLateRequest, "LateRequest", i18n.Mark("late request"), delay},
		Where:  LastingCommand, Delay: true,
		Events: []Event{
			{Kind: trace.Delayed, Result: i18n.Mark("delayed"), Unanswered: true, Excuses: KeyLeft | EarlyLoss},
			{Kind: trace.ArrivedLate, Words: i18n.Mark("late request arrives")},
		},
	},
	{
		ID: TimeOut, Letter: "o",
		Effect: i18n.Mark("Redis executes it, and the client waits for the lost reply until its read timeout"),
		Clause: i18n.Mark("a command times out"),
		Kind:   Kind{KindReadTimeout, "ReadTimeout", i18n.Mark("read timeout"), delay},
		Delay:  true,
		Events: []Event{
			{Kind: trace.TimedOut, Words: i18n.Mark("read timeout"), Waits: true, Unanswered: true, Excuses: EarlyLoss | LateReturn},
		},
	},
	{
		ID: SlowReply, Letter: "z", Effect: i18n.Mark("Redis executes it, but the reply is slow"),
		Clause: i18n.Mark("a reply is slow"),
		Kind:   Kind{KindSlowReply, "SlowReply", i18n.Mark("slow reply"), delay},
		Delay:  true,
		Events: []Event{
			{Kind: trace.ReplyDelayed, Words: i18n.Mark("reply delayed"), Waits: true, Excuses: EarlyLoss},
			{Kind: trace.ReplyArrived, Words: i18n.Mark("reply arrives"), Waits: true, Excuses: EarlyLoss | LateReturn},
		},
	},
	{
		ID: LateSubscription, Letter: "u", Effect: i18n.Mark("the process's subscriptions take effect late"),
		Clause: i18n.Mark("a subscription takes effect late"),
		Kind:   Kind{KindLateSubscription, "LateSubscription", i18n.Mark("late subscription"), delay},
		Where:  FirstStep, Delay: true,
	},
	{
		ID: CallWithoutEffect, Letter: "n", Effect: i18n.Mark("a `Call` fails and has no effect"),
		Clause: i18n.Mark("a call fails with no effect"),
		Kind:   failedCall, Where: OnlyCall, OnlyApplications: true,
	},
	{
		ID: CallWithEffect, Letter: "h", Effect: i18n.Mark("a `Call` takes effect and then fails"),
		Clause: i18n.Mark("a call fails after taking effect"),
		Kind:   failedCall, Where: OnlyCall, OnlyApplications: true,
	},
	{
		ID: CallWithLateEffect, Letter: "y", Effect: i18n.Mark("a `Call` fails but takes effect later"),
		Clause: i18n.Mark("a call fails and takes effect later"),
		Kind:   failedCall, Where: OnlyCall, OnlyApplications: true,
	},
}

package faultsim

import (
	"context"
	"crypto/sha1"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
)

// A late request is still on its way when its connection breaks, for example in a proxy. For the process it is a lost
// request. Redis executes it when the driver calls DeliverLate, even if the process has ended by then.

// withoutEffect has the commands that leave nothing behind.
var withoutEffect = strings.Fields(`
	get mget exists type ttl pttl expiretime pexpiretime strlen time keys scan watch unwatch script pubsub info
	hget hmget hgetall hexists hlen hkeys hvals llen lindex lpos lrange scard sismember smembers
	zcard zcount zrange zrangebyscore zrank zscore xlen xrange`)

// blocking has the commands that Redis may block. It ends them when their connection breaks.
var blocking = strings.Fields(`
	blpop brpop blmove blmpop brpoplpush bzpopmin bzpopmax bzmpop xread xreadgroup wait waitaof`)

// MayBeLate reports whether the fault LateRequest differs from LoseRequest for the command of this name.
func MayBeLate(command string) bool {
	return !slices.Contains(withoutEffect, command) && !slices.Contains(blocking, command)
}

// delayRequest injects the fault LateRequest, if it is due, and reports whether the client gets an error. After WATCH
// the request is only lost, because no other connection could execute it.
func (r *roundTrip) delayRequest(ctx context.Context) bool {
	p := r.process
	isDue := r.fault == faults.LateRequest || p.network.holdsBackNext && MayBeLate(r.cmd.Name())
	if !isDue || r.lacksScript(ctx) {
		return false
	}
	p.takeFault(r.fault, faults.LateRequest)
	p.network.holdsBackNext = false
	if p.watching || slices.ContainsFunc(r.cmds, blocks) || !MayBeLate(r.cmd.Name()) {
		p.LoseRequest()
		return r.requestLost(false)
	}
	unlabelled := r.traceCommand()
	late := &roundTrip{process: p, server: r.server, callers: r.callers}
	for _, cmd := range r.cmds {
		p.rt.Labels.Register(p, cmd)
		late.cmds = append(late.cmds, CopyCommand(cmd))
	}
	p.rt.late = append(p.rt.late, late)

	// The history is that of a lost request, so the states are equal again if the request has no effect.
	command, now := r.traceCommand(), p.rt.Now()
	name, arg := bySHA(r.cmd)
	p.AddToHistory(now, r.server.name, "lost "+name+" "+arg)
	p.AddToHistory(now, r.server.name, string(trace.Lost))
	if len(r.cmds) > 1 || !reflect.DeepEqual(unlabelled, command) {
		p.AddToHistory(now, r.server.name, "new labels") // they change the labels of later values
	}
	p.rt.Observer.Record(p, trace.Event{Kind: trace.Delayed, Command: command, Node: r.server.name, Callers: &r.callers})
	return true
}

// WaitsForData reports whether Redis may block the command of this name until another client writes, as it does BLPOP.
func WaitsForData(command string) bool {
	return slices.Contains(blocking, command) && !strings.HasPrefix(command, "wait")
}

func blocks(cmd redis.Cmder) bool { return slices.Contains(blocking, cmd.Name()) }

// LacksScript reports whether the request is an EVALSHA whose script the server lacks. Then the EVAL after it is late.
func LacksScript(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) bool {
	if len(cmds) > 1 || cmds[0].Name() != "evalsha" {
		return false
	}
	exists := redis.NewBoolSliceCmd(ctx, "script", "exists", firstArg(cmds[0]))
	err := send(context.WithoutCancel(ctx), []redis.Cmder{exists})
	return err == nil && !exists.Val()[0]
}

// scriptTracker is a Redis that outlives the run. It replies NOSCRIPT until it has seen a script's text in this run, even if
// SCRIPT EXISTS finds the script.
type scriptTracker interface{ HasSeenScript(sha string) bool }

// lacksScript is LacksScript for any kind of server.
func (r *roundTrip) lacksScript(ctx context.Context) bool {
	if tracker, ok := r.server.Redis.(scriptTracker); ok {
		return len(r.cmds) == 1 && r.cmd.Name() == "evalsha" && !tracker.HasSeenScript(firstArg(r.cmd))
	}
	return LacksScript(ctx, r.cmds, r.send)
}

// CopyCommand returns a command that the code under test cannot change or read.
func CopyCommand(cmd redis.Cmder) redis.Cmder {
	args := slices.Clone(cmd.Args())
	for i, arg := range args {
		if data, ok := arg.([]byte); ok {
			args[i] = string(data)
		}
	}
	return redis.NewCmd(context.Background(), args...)
}

// bySHA returns the name and the first argument of a command, and those of EVALSHA for EVAL.
func bySHA(cmd redis.Cmder) (name, arg string) {
	if cmd.Name() == "eval" {
		return "evalsha", fmt.Sprintf("%x", sha1.Sum([]byte(firstArg(cmd))))
	}
	return cmd.Name(), firstArg(cmd)
}

// LateRequests counts the requests that DeliverLate can deliver.
func (rt *Runtime) LateRequests() int { return len(rt.late) }

// HasLateRequest reports whether one of these requests is from the process.
func (p *Process) HasLateRequest() bool {
	return slices.ContainsFunc(p.rt.late, func(r *roundTrip) bool { return r.process == p })
}

// DescribeLateRequests returns the late requests as text, for the state of a run.
func (rt *Runtime) DescribeLateRequests() string {
	var text strings.Builder
	for _, r := range rt.late {
		fmt.Fprintln(&text, "late", r.process.Name, r.server.name)
		for _, cmd := range r.cmds {
			name, arg := bySHA(cmd)
			fmt.Fprintln(&text, name, arg, cmd.Args()[min(2, len(cmd.Args())):])
		}
	}
	return text.String()
}

// DeliverLate has Redis execute the nth late request, from 0. No process receives the reply.
func (rt *Runtime) DeliverLate(nth int) {
	r, waiting := rt.late[nth], rt.PendingSteps()
	rt.late = slices.Delete(rt.late, nth, nth+1)
	client := r.server.Connect() // a crash closes the connections of the process
	defer client.Close()

	rt.Observer.Observe()
	rt.Observer.Record(r.process, trace.Event{Kind: trace.ArrivedLate, Node: r.server.name})
	if r.isTransaction() {
		r.executeLate(client.TxPipeline(), r.cmds[1:len(r.cmds)-1])
	} else {
		for _, cmd := range slices.Clone(r.cmds) {
			r.cmds = []redis.Cmder{cmd}
			r.executeLate(client.Pipeline(), r.cmds)
		}
	}
	rt.recordMessages(waiting)
	rt.RunUntilBlocked()
	rt.recordWatchedWrites()
}

// executeLate executes one command or one transaction, and records it.
func (r *roundTrip) executeLate(pipeline redis.Pipeliner, cmds []redis.Cmder) {
	ctx, rt := context.Background(), r.process.rt
	err := r.server.Carry(r.cmds, func() error {
		_ = pipeline.BatchProcess(ctx, cmds...)
		_, err := pipeline.Exec(ctx)
		return err
	})
	rt.WaitUntilIdle()

	r.cmd = r.cmds[len(r.cmds)-1]
	event := trace.Event{Kind: trace.Carried, Command: r.traceCommand(), Node: r.server.name, Callers: &r.callers}
	event.Command.Reply = trace.Reply{Text: OtherReply}
	if !r.isTransaction() {
		event.Command.Reply = rt.traceReply(r.cmd, err)
	}
	for i := range event.Command.Transaction {
		event.Command.Transaction[i].Reply = rt.traceReply(cmds[i], cmds[i].Err())
	}
	rt.Observer.ExecutedLate(r.process, event)
	r.recordPublished()
}

package sequences

import (
	"context"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/clienthook"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/sim"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
)

// lateRequest is a release or a renewal that the network holds back. For its process, it is a lost request.
type lateRequest struct {
	process *process
	cmds    []redis.Cmder
	callers *[32]uintptr
}

func writes(cmd redis.Cmder) bool { return sim.MayBeLate(cmd.Name()) }

// holdBack applies the fault delayRequest, and reports whether the request has failed. If Redis lacks the script of an
// EVALSHA, the EVAL after it is late. A transaction is only lost, because its WATCH would end with its connection.
func (r *run) holdBack(p *process, cmds []redis.Cmder, send clienthook.Send, callers *[32]uintptr) bool {
	if !slices.ContainsFunc(cmds, writes) || lacksScript(cmds, send) {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	p.fault = noFault
	if cmds[len(cmds)-1].Name() == "exec" {
		r.recordCommands(p, trace.Lost, cmds, nil, callers)
		return true
	}
	late := lateRequest{process: p, callers: callers}
	for _, cmd := range cmds {
		if writes(cmd) {
			late.cmds = append(late.cmds, sim.CopyCommand(cmd))
		}
	}
	r.late = append(r.late, late)
	r.recordCommands(p, trace.Delayed, cmds, nil, callers)
	return true
}

func lacksScript(cmds []redis.Cmder, send clienthook.Send) bool {
	if len(cmds) > 1 || cmds[0].Name() != "evalsha" || len(cmds[0].Args()) < 2 {
		return false
	}
	ctx := context.Background()
	exists := redis.NewBoolSliceCmd(ctx, "script", "exists", cmds[0].Args()[1])
	return send(ctx, []redis.Cmder{exists}) == nil && !exists.Val()[0]
}

// delayRenewal lets time pass until the watchdog of an object has sent a request, which is held back.
func (r *run) delayRenewal(o *lockObject) {
	r.excuseWatchdogs(o.process)
	r.inject(o.process, delayRequest, r.currentLease())
	for o.process.fault == delayRequest && time.Now().Before(o.process.faultEnds) && !r.over {
		r.pass(r.lease / 20)
	}
	r.inject(o.process, noFault, 0)
	for _, other := range r.all {
		other.hadFault = other.hadFault || other.process == o.process // it may give up its lock without a release
	}
}

// deliverLate has Redis execute the late requests. A renewal must not bring back a lock that has been released.
func (r *run) deliverLate() {
	if len(r.late) == 0 || r.over {
		return
	}
	a := r.objects[firstObject]
	released := slices.Contains(r.steps, lateRenewal) && a.unpaired == 0 && r.isFree(a.name)
	for _, late := range r.late {
		r.executeLate(late)
	}
	r.locked(func() { r.late = nil })
	if released && !r.isFree(a.name) && !r.over {
		r.violate(violation{
			severity: delay, promise: judge.NoOrphan, conflict: trace.NotReleased, object: a, against: a.entered,
			text: i18n.Sprintf("a late renewal has brought back the lock that %s has released", a.label),
		})
	}
	r.checkHolders()
}

// isFree asks a witness, unless the key shows that the lock is free.
func (r *run) isFree(n *lockName) bool {
	return r.conventions.keyShows && n.owner == nil || r.witnessAcquires(n)
}

// executeLate uses a connection of its own, so that no process receives the reply.
func (r *run) executeLate(late lateRequest) {
	client := r.server.Connect()
	defer client.Close()
	r.wire.Lock()
	r.locked(func() { r.record(nil, trace.Event{Kind: trace.ArrivedLate, Actor: late.process.name}) })
	for _, cmd := range late.cmds {
		one := []redis.Cmder{cmd}
		err := r.server.Carry(one, func() error { return client.Process(context.Background(), cmd) })
		r.arrive(late.process, one, err, late.callers)
	}
	r.wire.Unlock()
	r.sleep(gap)
}

package sequences

import (
	"context"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
)

// lateRequest is a release or a renewal that the network holds back. For its process, it is a lost request, unless
// the client resends it.
type lateRequest struct {
	process *process
	cmds    []redis.Cmder
	callers *[32]uintptr
}

func writes(cmd redis.Cmder) bool { return faultsim.MayBeLate(cmd.Name()) }

func isTransaction(cmds []redis.Cmder) bool { return cmds[len(cmds)-1].Name() == "exec" }

// holdBack applies a fault that delays, and reports whether the request has failed to arrive. A transaction is only lost,
// because its WATCH would end with its connection.
func (r *run) holdBack(ctx context.Context, p *process, cmds []redis.Cmder, send clienthook.Send, callers *[32]uintptr) bool {
	if !slices.ContainsFunc(cmds, writes) || faultsim.LacksScript(ctx, cmds, send) {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	timeout := min(faultsim.DefaultReadTimeout, r.lease/2)
	if deadline, limited := ctx.Deadline(); limited && p.fault == resendRequest { // no client resends after the deadline
		timeout = min(timeout, time.Until(deadline)/2)
	}
	p.fault = noFault
	if isTransaction(cmds) {
		r.recordCommands(p, trace.Lost, cmds, nil, callers)
		return true
	}
	late := lateRequest{process: p, callers: callers}
	for _, cmd := range cmds {
		if writes(cmd) {
			late.cmds = append(late.cmds, faultsim.CopyCommand(cmd))
		}
	}
	r.late = append(r.late, late)
	r.recordCommands(p, trace.Delayed, cmds, nil, callers)
	if r.objects[firstObject].inCall { // a release; nobody waits for a renewal
		r.log.entries[len(r.log.entries)-1].timeout = timeout
	}
	return true
}

// insertTimeout moves the events after the first one, which is a delayed release, by the time that its client waits. That
// time does not pass in the run, where it would change what a saved schedule does. The current lease keeps its end, so
// the timeout is shortened if the events of that lease would not fit otherwise. It returns the time that it has inserted.
func insertTimeout(tr trace.Trace, timeout time.Duration) time.Duration {
	ends, next := tr[0].Ends, 1
	for next < len(tr) && ends > 0 && tr[next].Ends == ends {
		next++
	}
	if ends > 0 {
		timeout = min(timeout, max(0, ends-tr[min(next, len(tr)-1)].At)*2/3)
	}
	timeout = timeout.Truncate(100 * time.Millisecond)
	for i := 1; i < len(tr); i++ {
		tr[i].At += timeout
		if i >= next && tr[i].Ends > 0 {
			tr[i].Ends += timeout
		}
	}
	return timeout
}

// withClockNote adds to the text of a violation that its timeline shows time which has not passed for the lock.
func withClockNote(text string, inserted time.Duration) string {
	return i18n.Sprintf("%s. The timeline adds %s for the client's timeout, but the lock's clock did not advance during that wait. "+
		"If the lock uses the time, for example in its owner token, this run may only be possible when the client gives up at once, "+
		"as it does on a broken connection", text, trace.Seconds(inserted))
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
	owner, arrival := a.name.owner, len(r.log.entries)+1
	for _, late := range r.late {
		r.executeLate(late)
	}
	r.locked(func() { r.late = nil })
	if owner != nil && a.name.owner == nil && !slices.Contains(r.steps, lateRenewal) {
		owner.releasedLate = true
		if owner.process != a.process && r.steps.has(func(s *step) bool { return s.fault == resendRequest }) {
			r.locked(func() { owner.removedBy, owner.removedAt = a, arrival+1 })
		}
	}
	if released && !r.isFree(a.name) && !r.over {
		r.violate(violation{
			severity: delay, promise: oracle.NoOrphan, conflict: trace.NotReleased, object: a, against: a.entered,
			text: i18n.Sprintf("a late renewal brought back the lock that %s had released", a.label),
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

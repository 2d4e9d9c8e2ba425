package sequences

import (
	"context"
	"runtime"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// process has its own copy of the lock's package, and one client for all its objects.
type process struct {
	name    string // "A"
	subject locks.Subject
	client  redis.UniversalClient // nil until the process starts

	// The mutex of the run protects these.
	fault      fault
	faultEnds  time.Time // a call that insists must succeed in the end
	lastSent   time.Time
	quickSends int // commands in a row that followed each other without a pause
	script     scriptState
}

// start does nothing if the process runs already.
func (r *run) start(p *process) {
	if p.client != nil {
		return
	}
	p.subject, p.client = r.subject, r.server.Connect()
	if r.subject.As != nil {
		p.subject = r.subject.As(int(p.name[0] - 'A'))
	}
	p.client.AddHook(new(clienthook.Tracker).Hook(func(ctx context.Context, conn clienthook.Conn, cmds []redis.Cmder, send clienthook.Send) error {
		return r.roundTrip(ctx, p, conn, cmds, send)
	}))
}

// inject applies a fault to the commands of a process, for d at most.
func (r *run) inject(p *process, f fault, d time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	p.fault, p.faultEnds, p.quickSends = f, time.Now().Add(d), 0
	for _, o := range r.all {
		o.undisturbed = o.undisturbed && (f == noFault || o.process != p)
	}
}

// errReadOnly is the reply of a primary that has become a replica, to a process that is still connected to it. Unlike
// Redis, the simulation also refuses a script that only reads, and PUBLISH.
const errReadOnly = errorReply("READONLY You can't write against a read only replica.")

// errOutOfMemory is the reply of a server that has reached maxmemory.
const errOutOfMemory = errorReply("OOM command not allowed when used memory > 'maxmemory'.")

// errorReply is a redis.Error.
type errorReply string

func (e errorReply) Error() string { return string(e) }
func (errorReply) RedisError()     {}

// roundTrip takes commands to the server and back, and records them.
func (r *run) roundTrip(ctx context.Context, p *process, conn clienthook.Conn, cmds []redis.Cmder, send clienthook.Send) error {
	callers := new([32]uintptr)
	runtime.Callers(4, callers[:])
	time.Sleep(r.latency(ctx, p))
	if r.closed.Load() {
		runtime.Goexit() // a watchdog that is left over must not outlive its run
	}
	if conn.Broken || ctx.Err() != nil && !conn.Reserved() {
		return send(ctx, cmds) // the client refuses to send it
	}
	r.wire.Lock()
	defer r.wire.Unlock()
	switch f := r.depart(p, cmds, callers); {
	case f == loseRequests:
		return conn.Fail(cmds, faultsim.ErrNoReply)
	case f.delays() && r.holdBack(ctx, p, cmds, send, callers):
		if f == resendRequest && clienthook.ReportsDisconnect(ctx) {
			return clienthook.Fail(cmds, clienthook.ErrDisconnected)
		}
		if f == delayRequest || conn.Sticky() || isTransaction(cmds) || slices.ContainsFunc(cmds, redis.Cmder.NoRetry) {
			return conn.Fail(cmds, faultsim.ErrNoReply)
		}
		r.locked(func() {
			r.record(nil, trace.Event{Kind: trace.Stepped, Actor: p.name, Call: i18n.Mark("the client resends it")})
		})
	case f.refuses() && slices.ContainsFunc(cmds, writes):
		refusal := errReadOnly
		if f == refuseOneWrite {
			refusal = errOutOfMemory
			r.locked(func() { p.fault = noFault })
		}
		err := clienthook.Fail(cmds, refusal)
		r.arrive(p, cmds, err, callers)
		return err
	}
	err := r.server.Carry(cmds, func() error {
		if faultsim.WaitsForData(cmds[0].Name()) {
			r.wire.Unlock()
			defer r.wire.Lock()
		}
		return send(context.WithoutCancel(ctx), cmds) // a context does not end a command in flight
	})
	if forgotten := r.noteScripts(p, cmds, err); isNoScript(err) && !forgotten { // the client sends the text of the script next
		return err
	}
	if r.arrive(p, cmds, err, callers) == loseReply {
		return conn.Fail(cmds, faultsim.ErrNoReply)
	}
	return err
}

// depart returns the fault for a request.
func (r *run) depart(p *process, cmds []redis.Cmder, callers *[32]uintptr) fault {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.commands++
	r.observe(nil)
	if time.Now().After(p.faultEnds) {
		p.fault = noFault
	}
	if p.fault == loseRequests {
		r.recordCommands(p, trace.Lost, cmds, nil, callers)
	}
	return p.fault
}

// arrive returns the fault for a reply.
func (r *run) arrive(p *process, cmds []redis.Cmder, err error, callers *[32]uintptr) fault {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.observe(p)
	r.recordCommands(p, trace.Carried, cmds, err, callers)
	if p.fault != loseReply {
		return noFault
	}
	p.fault = noFault
	r.record(nil, trace.Event{Kind: trace.ReplyLost, Actor: p.name})
	return loseReply
}

// A process that has sent maxQuickSends can only send sendsPerLease from then on, as on a slow network. Otherwise a lock
// that polls would use up the work of the search, or stop the clock.
const (
	maxQuickSends = 8
	sendsPerLease = 20
)

// latency returns how long the next request takes. The request still arrives well before the deadline of its context.
func (r *run) latency(ctx context.Context, p *process) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	latency := r.lease/sendsPerLease - time.Since(p.lastSent)
	p.quickSends++
	if latency <= 0 {
		p.quickSends = 0
	}
	if deadline, limited := ctx.Deadline(); limited {
		latency = max(gap, min(latency, time.Until(deadline)/4).Truncate(gap))
	}
	if p.quickSends <= maxQuickSends {
		latency = 0
	}
	p.lastSent = time.Now().Add(latency)
	for _, o := range r.all {
		if o.inCall && o.process == p {
			o.slowed, o.silentCall = o.slowed || latency > 0, ""
		}
	}
	return latency
}

package contract

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/support/i18n"
)

// delay holds one request or reply in the network. Unlike a Stop, it can pick its command, and it shows in the transcript.
type delay struct {
	began, ended chan struct{}
	used         atomic.Bool
}

func newDelay() *delay { return &delay{began: make(chan struct{}), ended: make(chan struct{})} }

// end lets the request or reply arrive. If the delay has not begun yet, it never will.
func (d *delay) end() {
	d.used.Store(true)
	close(d.ended)
}

// claims reports whether the current command is the one to delay. The client doesn't send one whose context is done.
func (d *delay) claims(ctx context.Context, due func() bool) bool {
	if d.used.Load() || ctx.Err() != nil {
		return false
	}
	return due() && d.used.CompareAndSwap(false, true)
}

// hold blocks until the delay or the test has ended.
func (d *delay) hold(test context.Context) {
	close(d.began)
	select {
	case <-d.ended:
	case <-test.Done():
	}
}

// delayRequest delays the process's first request for which due is true.
func (rt *ruleTest) delayRequest(p *process, due func() bool) *delay {
	d := newDelay()
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if !d.claims(ctx, due) {
			return send(ctx, cmds)
		}
		p.note(i18n.Sprintf("%s hangs on its way to Redis", commandNames(cmds)))
		d.hold(rt.ctx)
		rt.transcript.annotate(cmds, i18n.Text("(late request)"))
		return send(context.WithoutCancel(ctx), cmds) // a cancellation can't take back a request that was sent
	}))
	return d
}

// delayReply delays the process's first reply for which due is true. Redis has already run the command when due is called.
func (rt *ruleTest) delayReply(p *process, due func() bool) *delay {
	d := newDelay()
	p.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		err := send(ctx, cmds)
		if redis.HasErrorPrefix(err, "NOSCRIPT") || !d.claims(ctx, due) {
			return err
		}
		rt.transcript.markLateReply(cmds)
		p.note(i18n.Sprintf("Redis runs %s, but the reply hangs", commandNames(cmds)))
		d.hold(rt.ctx)
		return err
	}))
	return d
}

// afterCommands returns a condition that lets so many commands pass before a delay is due.
func afterCommands(n int) (due func() bool) {
	var seen atomic.Int64
	return func() bool { return seen.Add(1) > int64(n) }
}

// beginsWithin waits for the delay to begin, and reports whether it has.
func (d *delay) beginsWithin(limit time.Duration) bool {
	select {
	case <-d.began:
		return true
	case <-time.After(limit + apart):
		return false
	}
}

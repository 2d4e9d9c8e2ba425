package appcheck

import (
	"context"
	"errors"
	"net"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/stacktrace"
)

// A step can go in other ways without any fault. Package schedule lists these variants.

// variants returns the variants of a step with this name.
func (p *process) variants(step *faultsim.Step, name string) (choices []search.Choice) {
	x := p.x
	// The client looks at the context just before it sends. The plain step is the case that it had done so in time.
	if contextError(step) != nil {
		choices = append(choices, choice(name+schedule.Unsent, 0))
	}
	if x.knowledge.has(fact{kind: subscribesAfter, process: p.Index, point: pointOf(step)}) {
		choices = append(choices, choice(name+schedule.BeforeSubscribe, 0))
	}
	mayExpire := x.history.expiries < x.bounds.Expiries && preemptionsOf(x.history.expiries, x.history.delays) == 0
	if !p.Began() && mayExpire && x.knowledge.has(fact{kind: beginsWithDeadline, process: p.Index}) {
		choices = append(choices, choice(name+schedule.OnlyBegin, expiryCost))
	}
	return choices
}

// contextError returns why the context of a command or a Call has ended; nil: it has not, or this is another step.
func contextError(step *faultsim.Step) error {
	checksContext := step.IsCommand || step.IsCall
	if step.Context == nil || !checksContext || step.Reserved {
		return nil
	}
	return step.Context.Err()
}

// explainLateStep adds to the pause of a process why a step is sent after its deadline.
func (p *process) explainLateStep(step *faultsim.Step, fault faults.ID) {
	if p.pause != nil && !step.Cancelled && fault != faults.Crash && errors.Is(contextError(step), context.DeadlineExceeded) {
		p.x.recorder.trace[p.pause.event].Call = trace.ContextCheck
	}
}

// pointOf tells steps apart without their values, which can differ in each run.
func pointOf(step *faultsim.Step) string {
	if strings.HasPrefix(step.Point, "eval") {
		return step.FirstArg
	}
	return step.Point
}

const subscribePoint = "subscribe"

// stopsInVain reports whether the nth step of a process shows that its BeforeSubscribe has made no difference: it has
// not subscribed, or nothing has happened before it does.
func (p *process) stopsInVain(nth int) bool {
	last := p.lastStep.Load()
	if last == nil || !last.beforeSubscribe || p.Paused() {
		return false
	}
	if !last.subscribed.Load() {
		return true
	}
	return p.x.history.last == p && p.SchedulableSteps()[nth].Point == subscribePoint
}

// subscriptionFilter keeps a search from stopping before a SUBSCRIBE that does not come. The variant is offered at every
// call of a script, although few calls are followed by a subscription. So it is held back until a run has shown that
// the plain step is followed by one.
type subscriptionFilter struct {
	followed map[fingerprint]bool
	held     map[fingerprint][]search.Item[fingerprint]
}

func newSubscriptionFilter() subscriptionFilter {
	return subscriptionFilter{map[fingerprint]bool{}, map[fingerprint][]search.Item[fingerprint]{}}
}

// holdsBack reports whether the item is such a variant, and keeps it if so.
func (f subscriptionFilter) holdsBack(item search.Item[fingerprint]) bool {
	plain, isVariant := strings.CutSuffix(item.LastStep(), schedule.BeforeSubscribe)
	if !isVariant {
		return false
	}
	step := mix(item.From.State, plain)
	if !f.followed[step] {
		f.held[step] = append(f.held[step], item)
	}
	return !f.followed[step]
}

// learn notes the subscriptions of a run, and returns the items that they make useful to the graph.
func (f subscriptionFilter) learn(x *execution, graph *search.Graph[fingerprint]) {
	for _, step := range x.knowledge.subscriptions {
		f.followed[step] = true
		for _, item := range f.held[step] {
			graph.Retry(item)
		}
		delete(f.held, step)
	}
}

// lastStep is what a process has done last.
type lastStep struct {
	point           string
	taken           fingerprint // of the run up to this step
	place           place       // only in a run with a route
	beforeSubscribe bool        // its next call of Subscribe is a step
	subscribed      atomic.Bool
}

// subscribeHook finds calls of Client.Subscribe, which pass no other hook. Each opens a connection, and no other
// goroutine can wait for its PubSub yet.
type subscribeHook struct{ p *process }

func (h subscribeHook) DialHook(next redis.DialHook) redis.DialHook {
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		if x := h.p.x; x.phase.Load() == running && inSubscribe() {
			x.processes[x.callerOf(ctx, h.p.Process).Index].beforeSubscribe()
		}
		return next(ctx, network, addr)
	}
}

func (subscribeHook) ProcessHook(next redis.ProcessHook) redis.ProcessHook { return next }

func (subscribeHook) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func inSubscribe() bool {
	var callers [24]uintptr
	return slices.ContainsFunc(stacktrace.Callers(callers[:runtime.Callers(3, callers[:])]), func(f stacktrace.Frame) bool {
		return strings.Contains(f.Function, "go-redis/v9.(*Client).") && strings.HasSuffix(f.Function, "Subscribe")
	})
}

func (p *process) beforeSubscribe() {
	last := p.lastStep.Load()
	trusted := p.x.bounds.TrustsSubscriptions && !p.x.replays()
	if last == nil || trusted { // before the first step, it can begin later instead
		return
	}
	p.x.knowledge.note(fact{kind: subscribesAfter, process: p.Index, point: last.point})
	p.x.knowledge.noteSubscription(last.taken)
	if p.x.plan.route != nil {
		p.x.knowledge.note(fact{kind: subscribesAt, place: last.place})
	}
	if last.beforeSubscribe {
		last.subscribed.Store(true)
		token := p.NewRunToken()
		defer token.Release()
		token.YieldStep(subscribePoint, "")
	}
}

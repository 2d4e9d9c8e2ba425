package external

import (
	"context"
	"math"
	"regexp"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/support/i18n"
)

// failure is the refusal of a program that real time would not help.
func failure(reason string) childreport.Ending {
	return childreport.Ending{Kind: childreport.Refused, Reason: reason}
}

// unscheduled is the refusal of a program whose commands the simulation cannot put in order.
func unscheduled(reason string) childreport.Ending {
	return childreport.Ending{Kind: childreport.NeedsRealTime, Reason: reason}
}

// refuse ends the process that judges the lock, and adds what the program has printed to the reason.
func (p *process) refuse(refusal childreport.Ending) {
	refusal.Brief, refusal.Stacks = refusal.Reason, goPanic.FindString(p.output.String())
	if printed := p.lastOutput(); printed != "" {
		inOneLine := strings.Join(strings.Fields(strings.ReplaceAll(printed, "\n", " | ")), " ")
		refusal.Reason = i18n.Sprintf("%s; its last output: %s", refusal.Reason, inOneLine)
	}
	refusal.Calls = bubble.Calls()
	childreport.End(refusal)
}

// goPanic matches the end of the output of a program in Go that has panicked.
var goPanic = regexp.MustCompile(`(?ms)^panic: .*^goroutine \d+ .*`)

// RefuseSimulation ends this process, because the program uses a feature that the simulation lacks. It may be judged in
// real time.
func RefuseSimulation(feature string) {
	reason := i18n.Sprintf("the program uses %s, which cannot be simulated", i18n.Lookup(feature))
	childreport.End(childreport.Ending{Kind: childreport.MetLimit, Reason: reason, Brief: reason})
}

// CheckTry refuses a program whose "try" does not use the server of the lab, or waits for the lock: each run would then
// take as long as the wait. It reports a shorter wait to the parent process. It uses the lock in real time.
func (p *Program) CheckTry(connect func() redis.UniversalClient) {
	const name, lease = "invoice", 10 * time.Second
	lock, ctx := p.RealTime(), context.Background()
	holder := lock.As(0).New(connect(), name)
	first := p.inRealTime[0]
	first.hasSent.Store(false) // clients may send something when they connect
	began := time.Now()
	acquired, err := holder.TryLock(ctx, lease)
	ordinary := fastest{time.Since(began)}
	if !first.hasSent.Load() {
		reason := i18n.Text("the program sent nothing to REDIS_URL")
		if err != nil {
			reason = i18n.Sprintf("the program sent nothing to REDIS_URL: %s", err)
		}
		first.refuse(failure(reason))
	}
	if !acquired {
		return
	}
	other := lock.As(1).New(connect(), name)
	refusal := fastest{math.MaxInt64}
	try := func() { refusal.measure(func() { _, _ = other.TryLock(ctx, lease) }) }
	if alwaysWaits(first.slowness*callPatience, try) {
		p.inRealTime[1].refuse(failure(i18n.Text(`the program waits in "try", which must return false at once if another process holds the lock`)))
	}
	for i := 0; i < 3 && refusal.took > shortestSleep; i++ { // one slow call proves nothing
		try()
	}
	ordinary.measure(func() { _ = holder.Unlock(ctx) })
	if sleeps(refusal.took, ordinary.took) {
		_ = childreport.Send(func(r *childreport.Report) { r.TrySleeps = refusal.took.Round(shortestSleep) })
	}
}

// shortestSleep is the shortest sleep in "try" that is worth a warning.
const shortestSleep = 50 * time.Millisecond

// sleeps reports whether a refusal takes longer than a busy machine explains, because that slows the other calls down too.
func sleeps(refusal, otherCall time.Duration) bool { return refusal > shortestSleep+4*otherCall }

// fastest has the time of the fastest call that it has measured.
type fastest struct{ took time.Duration }

func (f *fastest) measure(call func()) {
	began := time.Now()
	call()
	f.took = min(f.took, time.Since(began))
}

// alwaysWaits reports whether a call does not return within patience, or takes long each time. A single call may be
// slow because the program is still loading, or because the machine is busy.
func alwaysWaits(patience time.Duration, call func()) bool {
	const repetitions, long = 3, time.Second
	for range repetitions {
		began, returned := time.Now(), make(chan struct{})
		go func() {
			defer close(returned)
			call()
		}()
		select {
		case <-returned:
		case <-time.After(patience):
			return true
		}
		if time.Since(began) < long {
			return false
		}
	}
	return true
}

package userlock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
)

// sequenceSteps returns the step of the simulated sequences, whose only calls are try and unlock. A program that cannot be
// simulated runs races.FixedSequences instead.
func (p *program) sequenceSteps() []step {
	if p.RealTime != "" {
		return nil
	}
	simulated := p.sequencesStep(p.sequenceBounds())
	if p.timesItsLease {
		simulated.run = func(f Finding) Finding {
			reason := i18n.Text("the lock ends its lease by its own clock, so only a few run, in real time")
			return f.with(verdict.Report{Verdict: verdict.NotOffered, Reason: reason})
		}
	}
	return []step{simulated}
}

// findOwnTimer finds out whether the lock lets its holder in again without asking Redis, but only until its own clock says
// that the lease has ended. That is correct, but looks wrong in the simulation, where a lease takes no real time.
func (p *program) findOwnTimer() {
	const longestWait = longestForSomeRaces
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		ctx, observer := context.Background(), connect()
		holder := p.realTime.New(connect(), nameOfSample)
		defer func() { _ = holder.Unlock(ctx) }()
		remembers := func() bool {
			observer.FlushAll(ctx)
			acquired, _ := holder.TryLock(ctx, leaseOfTest)
			return acquired && observer.DBSize(ctx).Val() == 0
		}
		_, _ = holder.TryLock(ctx, leaseOfTest)
		if !remembers() {
			return
		}
		lease := p.subject.LeaseOf(leaseOfTest)
		if lease > longestWait {
			p.timesItsLease = true // perhaps
			return
		}
		time.Sleep(lease)
		p.timesItsLease = !remembers()
	})
}

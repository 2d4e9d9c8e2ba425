package world

import (
	"context"
	"fmt"
	"sync/atomic"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/locks"
)

// prober finds out whether a new process could acquire the lock. It tries that with a copy of the server.
type prober struct {
	world   *World
	subject locks.Subject
	found   oracle.Admission
	state   string   // in which that was found: the time, and all data
	opened  []func() // closes the clients and servers of all attempts
}

// update must be called when no goroutine of the world runs.
func (p *prober) update() {
	data := p.world.Redis[0].Dump()
	state := fmt.Sprintln(p.world.now(), data)
	if state == p.state {
		return
	}
	situation := p.world.maskTokens()(state)
	free, known := p.subject.Admission.Known.Load(situation)
	if !known {
		free = p.admits()
		p.subject.Admission.Known.Store(situation, free)
	}
	p.state, p.found = state, oracle.Admission{Free: free.(bool), Data: data}
}

// admits reports whether a new process acquires the lock at once.
func (p *prober) admits() bool {
	server := p.world.Redis[0].Redis.(interface{ Clone() Redis }).Clone()
	client := server.Connect()
	p.opened = append(p.opened, func() { _ = client.Close(); server.Close() })
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	process := p.subject
	if process.As != nil {
		process = process.As(MostActors)
	}
	var acquired atomic.Bool
	go func() {
		defer bubble.Catch()
		lock := process.Holder([]redis.UniversalClient{client}, p.world.lockName)
		if taken, _ := lock.TryLock(ctx, p.world.clock.argument(TTL)); taken {
			acquired.Store(true)
			_ = lock.Unlock(ctx)
		}
	}()
	p.world.clock.Still(p.world.runtime.Activity)
	return acquired.Load()
}

// close ends the attempts. Until then, what a lock has left behind can find out that the lock was released.
func (p *prober) close() {
	for _, c := range p.opened {
		c()
	}
}

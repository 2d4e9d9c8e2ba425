package external

import (
	"context"

	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/simulator/bubble/sync"
)

// simulation executes the calls of a holder in a bubble.
type simulation struct {
	server  *upstream
	process *process
	calling sync.Mutex // the program makes one call at a time
}

// execute returns the result of a call. The simulated clock does not advance while the program computes, because this
// goroutine then waits for something outside of the bubble.
func (s *simulation) execute(ctx context.Context, call string) (result string) {
	s.calling.Lock()
	intercept.Heart.Add(1)
	s.process.begin(call)
	result = s.waitForResult(ctx)
	s.calling.Unlock() // not if the simulated process has been killed: the program is still in this call
	return result
}

func (s *simulation) waitForResult(ctx context.Context) (result string) {
	p := s.process
	for {
		select {
		case r := <-p.requests:
			p.execute(r, func() reply { return execute(ctx, s.server, r) })
			if use := p.clock.use(); use.read && !use.harmless { // CheckClock has not seen these timestamps
				p.clock.refuseSimulation()
			}
		case result := <-p.results:
			p.refuseIfFailed()
			p.end(result)
			return result
		case refusal := <-p.failed:
			p.refuse(refusal)
		}
	}
}

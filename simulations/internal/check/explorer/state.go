package explorer

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"

	"redislocklab/simulations/internal/check/search"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
)

// digest stands for a text.
type digest = search.Key

func digestOf(text []byte) digest {
	sum := sha256.Sum256(text)
	return digest(sum[:])
}

// state is all that decides how a run continues. The package comment says why each part is necessary, and
// what is left out.
type state struct {
	shared                   digest // what Redis holds, and what the oracle knows about the lock
	owner                    int8   // -1: the lock is free
	leased                   bool   // the lock has a TTL
	expiriesUsed, faultsUsed int8
	lateRequests             int8 // shared has their content
	public                   [world.MostActors]publicState
	history                  [world.MostActors]digest // what only this process knows
}

// publicState is the part of a process's state that matters to the oracle, and to the choice of steps.
type publicState struct {
	notStarted, terminated, dead bool          // terminated: it is dead, or its program has ended
	deadFor                      time.Duration // if it still owns the lock
	calls, waits                 bool
	paused, justPaused           bool
	inside, worked               bool   // worked: long enough
	lost                         bool   // it owned the lock, and did not release it
	lostRequest                  bool   // its last request was lost: it need not have released the lock
	owned                        bool   // it has owned the lock since its call began
	givesBack                    bool   // it has deleted the key on one of several servers
	piped                        bool   // a pipeline is being executed
	exposed                      bool   // it waits in Redis, or is between WATCH and EXEC
	commands, writes             int8   // enabled
	mayBeLate                    uint16 // a bit for each of these commands: see faultsim.MayBeLate
	awaits                       int8   // replies
}

// state returns the current state. violated are promises that are no longer checked.
func (x *execution) state(violated []oracle.Invariant) state {
	now := x.State(!x.keepFinishedHistory)
	s := state{owner: -1, leased: x.view.LeaseEnd > 0, expiriesUsed: int8(x.expiriesUsed), faultsUsed: int8(x.faultsUsed)}
	s.lateRequests = int8(x.view.LateRequests)
	s.shared = digestOf(fmt.Appendln(nil, now.Shared, violated))
	for i, a := range x.view.Actors {
		owns := x.view.Owner != nil && x.view.Owner.Name == a.Name
		if owns {
			s.owner = int8(i)
		}
		s.public[i] = x.publicState(a, owns || a.Late) // a late request can make it the owner, even after its end
		if now.Known[i] != "" {
			s.history[i] = digestOf([]byte(now.Known[i]))
		}
	}
	return s
}

func (x *execution) publicState(a world.ProcessView, owns bool) (p publicState) {
	now := x.view.Now
	switch {
	case notStarted(a):
		return publicState{notStarted: true, calls: true, commands: int8(len(a.Steps)), mayBeLate: 1<<len(a.Steps) - 1}
	case a.Dead && owns:
		return publicState{terminated: true, dead: true, deadFor: now - a.Died}
	case a.Dead, !x.keepFinishedHistory && a.Ended():
		return publicState{terminated: true, lostRequest: owns && a.LostOne}
	}
	for _, step := range a.Steps {
		if step == world.Write {
			p.writes++
			continue
		}
		if faultsim.MayBeLate(step) {
			p.mayBeLate |= 1 << p.commands
		}
		p.commands++
	}
	p.awaits = int8(a.Awaits)
	p.calls, p.waits, p.inside, p.worked = a.Calls, a.Waits, a.Inside, p.writes > 0 && worked(a, now, x.lock)
	p.paused, p.justPaused = a.Stopped, a.Stopped && a.StoppedAt == now
	p.lost, p.lostRequest = a.Lost, a.LostOne
	p.givesBack, p.owned, p.exposed, p.piped = a.GivesBack, a.Owned, a.Exposed, a.Piped
	return p
}

// worldView returns a view from which an execution computes the same choices as in this state.
func (s state) worldView(processes int) world.View {
	const now = time.Hour
	v := world.View{Now: now, Actors: make([]world.ProcessView, processes), LateRequests: int(s.lateRequests)}
	for i := range v.Actors {
		p, a := s.public[i], &v.Actors[i]
		a.Name, a.Began, a.Dead = string(rune('A'+i)), !p.notStarted, p.terminated
		a.Calls, a.Waits, a.Inside, a.Stopped, a.Piped = p.calls, p.waits, p.inside, p.paused, p.piped
		a.Exposed, a.Awaits = p.exposed, int(p.awaits)
		if p.justPaused {
			a.StoppedAt = now
		}
		if !p.worked {
			a.Entered = now
		}
		for nth := range p.commands {
			command := "get"
			if p.mayBeLate&(1<<nth) != 0 {
				command = "set"
			}
			a.Steps = append(a.Steps, command)
		}
		for range p.writes {
			a.Steps = append(a.Steps, world.Write)
		}
	}
	if s.owner >= 0 {
		v.Owner = &v.Actors[s.owner]
	}
	if s.leased {
		v.LeaseEnd = now
	}
	return v
}

// maxKeyText is the length of a text that is hashed; a constant keeps it on the stack.
const maxKeyText = 256

// key is equal for equal states.
func (s state) key() digest {
	text := s.appendShared(make([]byte, 0, maxKeyText))
	for i, p := range s.public {
		text = append(p.appendTo(text), s.history[i][:]...)
	}
	return digestOf(text)
}

// appendShared adds what does not belong to one process.
func (s state) appendShared(text []byte) []byte {
	text = append(text, s.shared[:]...)
	return append(text, byte(s.owner), bit(s.leased), byte(s.expiriesUsed), byte(s.faultsUsed))
}

func (p publicState) appendTo(text []byte) []byte {
	for _, is := range []bool{p.notStarted, p.terminated, p.dead, p.calls, p.waits, p.paused, p.justPaused, p.inside, p.worked, p.lost, p.lostRequest, p.givesBack, p.owned, p.exposed, p.piped} {
		text = append(text, bit(is))
	}
	text = append(text, byte(p.commands), byte(p.writes), byte(p.awaits))
	text = binary.LittleEndian.AppendUint16(text, p.mayBeLate)
	return binary.LittleEndian.AppendUint64(text, uint64(p.deadFor))
}

func bit(is bool) byte {
	if is {
		return 1
	}
	return 0
}

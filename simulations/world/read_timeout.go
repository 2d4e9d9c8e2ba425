package world

import (
	"time"

	"redislocklab/simulations/internal/sim"
)

// deadline is when the client gives up a command that the caller of Steps delays; 0: never. In the critical section
// a process works, so a command of its watchdog is delayed by the network. Otherwise the process itself waits for
// the command. It counts as paused then, for any time, and has not sent the command.
func (w *World) deadline(s *sim.Step) time.Duration {
	a := w.actorOf(s.Process)
	if s.ReadTimeout == 0 || !a.holder.Inside || a.holder.Stopped {
		return 0
	}
	return max(s.Since, a.holder.Entered, a.pausedUntil) + s.ReadTimeout
}

// nextDeadline is the next deadline of a command; 0: there is none.
func (w *World) nextDeadline() (next time.Duration) {
	for _, s := range w.runtime.PendingSteps() {
		if d := w.deadline(s); d > 0 && (next == 0 || d < next) {
			next = d
		}
	}
	return next
}

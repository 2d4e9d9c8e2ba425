package examine

import (
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// orphanExcuse returns when the lock's key may stay until its TTL. A user's lock need not recover from a lost reply, because
// a partial recovery can give two holders. PROMISES demands it of a lock that can wait, and so does an exercise.
func (s *session) orphanExcuse(subject locks.Subject) oracle.OrphanExcuse {
	excuse := oracle.ExcuseOf(subject)
	if s.Bounds.Check == nil && s.Checklist == nil {
		return max(excuse, oracle.AfterLostReply)
	}
	return excuse
}

// playToExpiry adds the result of a race to f. A race ends as soon as a lost reply has left A's key behind, which can hide a
// watchdog that keeps the key, or a worse fault at a later command. Before such a delay is excused, the race therefore runs
// again, past the delay and until the key has expired.
func (s *session) playToExpiry(f findings.Finding, race races.Race, play func(races.Race) verdict.Report) findings.Finding {
	found := f.With(play(race))
	soFar := conclusion.Conclusion{Judged: s.results.Judged}
	if race.Further() || !soFar.ExcusesLostReply(found) {
		return found
	}
	longer := race
	longer.Story = func(w *world.World) {
		w.ExcuseOrphans(oracle.AfterLostReply)
		w.Check(oracle.NoOrphan)
		defer func() { // MustOwn ends a story with a panic
			if w.Owner() == w.A.Name && !w.A.Inside() {
				w.MustBecomeFree()
			}
		}()
		race.Story(w)
	}
	if again := f.With(play(longer)); soFar.IsViolation(again) || again.Verdict == verdict.NotJudged {
		return again
	}
	return found
}

package examine

import (
	"slices"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// independently returns the result of run. If that may depend on state that a program has kept from earlier runs, it
// isolates the runs, and tries again.
func (p *program) independently(run func() findings.Finding) findings.Finding {
	for {
		found := p.repeatIfDisturbed(run)
		irreproducible := found.Bounds != nil && found.Verdict == verdict.NotJudged
		keepsState := p.processes.KeepsState() || !irreproducible && p.needsConfirmation(found) && !p.confirm(found, run)
		if suspect := keepsState || irreproducible; !suspect || !p.processes.Isolate(keepsState) {
			p.leaveIfOnlySimulationFails(found)
			return found
		}
		p.runner = nil // it remembers what it has seen of the lock
	}
}

func (p *program) keepsState() bool { return p.processes.KeepsState() }

// repeatIfDisturbed returns the result of run. If an error of the program's own may have spoiled a simulated race or a
// rule, it repeats that with new processes: first with the preflight checks, which the error may have spoiled too, and then
// without them, because they also leave state behind.
func (p *program) repeatIfDisturbed(run func() findings.Finding) findings.Finding {
	for repetitions := 0; ; repetitions++ {
		p.processes.ForgetOwnError()
		f := run()
		unsound := f.Verdict == verdict.Broken && f.Invariant == oracle.Sound
		spoiled := f.Verdict == verdict.NotJudged || unsound
		if !spoiled || !p.processes.HadOwnError() || f.Bounds != nil || f.OnServer || repetitions == 2 {
			return f
		}
		if repetitions == 0 {
			p.runner = nil
		}
		p.processes.Restart()
	}
}

// needsConfirmation reports whether a simulated run is the first one that shows a violation of its promise. Processes
// start too slowly to confirm all.
func (p *program) needsConfirmation(f findings.Finding) bool {
	c := conclusion.Conclusion{Judged: p.results.Judged, Selected: p.Bounds.Check != nil}
	if f.RuleName != "" {
		return c.IsViolation(f)
	}
	known := func(other findings.Finding) bool { return other.Invariant == f.Invariant && c.IsViolation(other) }
	return !f.OnServer && f.Replay() != "" && c.IsViolation(f) && !slices.ContainsFunc(c.Findings, known)
}

// confirm reports whether new processes break the promise, too.
func (p *program) confirm(f findings.Finding, run func() findings.Finding) bool {
	p.processes.Restart()
	if f.Sequences {
		report, err := sequences.Replay(p.t, p.subject, p.sequenceBounds(), f.Replay())
		return err == nil && report.Verdict == verdict.Broken
	}
	if f.Bounds == nil {
		return run().Verdict == verdict.Broken
	}
	report, err := explorer.TryReplay(p.t, p.subject, *f.Bounds, f.Replay())
	return err == nil && report.Verdict == verdict.Broken
}

// leaveIfOnlySimulationFails continues in real time if a program does not work at all in a simulated race, but does in real
// time. It may compare its own clock with that of the server, for example.
func (p *program) leaveIfOnlySimulationFails(f findings.Finding) {
	doesNotWork := f.Cause == cause.CannotAcquire || f.Cause == cause.DoesNotRelease
	if doesNotWork && f.Verdict == verdict.Broken && !f.OnServer && p.unusable == "" {
		external.RefuseSimulation(i18n.Text("an unknown feature, perhaps its own clock"))
	}
}

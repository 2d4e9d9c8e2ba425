package examine

import (
	"slices"

	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/check/sequences"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// allSteps returns the steps for a lock without a checklist: all races, explorations, sequences and rules.
func (s *session) allSteps() (steps []step) {
	if s.subject.Nodes > 1 {
		return []step{{findings.Finding{Step: "the lock"}, func(f findings.Finding) findings.Finding {
			f.Verdict, f.Cause, f.Reason = verdict.NotJudged, cause.SeveralServers, i18n.Text("the lock needs several Redis servers, and the judge has one")
			return f
		}}}
	}
	s.examine()
	if s.Race+s.Schedule != "" {
		return []step{s.replayStep()}
	}
	for _, race := range races.All() {
		if s.kind.needsRealTime(race) {
			steps = append(steps, s.notSimulated(race))
		} else {
			steps = append(steps, s.raceStep(race.Name))
		}
	}
	var exploration, calls []step
	if s.RealTime == "" {
		exploration = []step{{explorationOf(s.Bounds), s.exploreAllBreaks}}
	}
	if s.Length > 0 {
		calls = s.kind.sequenceSteps()
	}
	if s.StopsEarly { // the sequences are faster, and may make the exploration unnecessary
		steps = slices.Concat(steps, calls, exploration)
	} else {
		steps = slices.Concat(steps, exploration, calls)
	}
	steps = append(append(steps, s.kind.realTimeSteps()...), s.ruleSteps()...)
	if s.Remaining > 0 {
		steps = steps[len(steps)-s.Remaining:]
	}
	return steps
}

// replayStep is for a request that names a race or a schedule. A race runs in real time if it does so in a judgement.
func (s *session) replayStep() step {
	if s.Schedule != "" && s.RealTime != "" {
		return step{findings.Finding{Step: s.Schedule}, func(f findings.Finding) findings.Finding {
			return f.With(verdict.Report{Verdict: verdict.NotJudged, Reason: s.whyNoSchedules()})
		}}
	}
	if rule, found := s.ruleReplayStep(); found {
		return rule
	}
	if sequences.Is(s.Schedule) {
		return s.sequenceReplayStep()
	}
	onlySimulated := s.Race == races.LastMoment.Name && !s.kind.needsRealTime(races.LastMoment) // a server would skip it
	if s.Race != "" && !onlySimulated {
		for _, step := range s.kind.realTimeSteps() {
			if step.Race == s.Race {
				return step
			}
		}
	}
	return s.singleStep(s.boundsOfReplay())
}

// boundsOfReplay returns the bounds within which the judge, or make explore, may have found a schedule.
func (s *session) boundsOfReplay() (all []explorer.Bounds) {
	requested := s.Bounds
	requested.OrphanExcuse = s.orphanExcuse(s.subject)
	variants := []explorer.Bounds{requested}
	if s.traits.Renews != nil { // see firstBounds
		variants = append(variants, requested)
		variants[0].UnlockOnce = true
	}
	if s.Bounds.Check != nil { // a delay would hide a worse violation: see nextBounds
		for _, bounds := range variants {
			bounds.ExcuseDelays = bounds.Check
			all = append(all, bounds)
		}
		for _, bounds := range variants { // so would a lost reply, if the schedule was found without PROMISES
			bounds.OrphanExcuse = oracle.AfterLostReply
			all = append(all, bounds)
		}
	}
	return append(all, variants...)
}

func (s *session) whyNoSchedules() string {
	return i18n.Sprintf("%s, so its schedules cannot be simulated", s.RealTime)
}

// ruleSteps returns a step for each rule that the lock should keep.
func (s *session) ruleSteps() (steps []step) {
	if s.RealTime != "" { // the rules are simulated
		return nil
	}
	for _, rule := range contract.Rules(s.subject) {
		if !s.kind.mustKeep(rule) {
			continue
		}
		f := findings.Finding{Step: "rule: " + rule.Name, RuleName: rule.Name, Convention: rule.Kind == contract.Convention}
		f.InvalidArguments, f.OverlapsCalls = rule.PassesInvalidArguments(), rule.OverlapsCalls()
		f.SharesObject = rule.Kind == contract.Shared
		if rule.IsStressTest() {
			steps = append(steps, step{f, skipStressTest})
			continue
		}
		steps = append(steps, s.rulesStep(f, func(name string) bool { return name == rule.Name }))
	}
	return steps
}

// skipStressTest keeps the result the same in every run. The stages and the exercises take these tests.
func skipStressTest(f findings.Finding) findings.Finding {
	f.Verdict, f.Reason = verdict.NotOffered, i18n.Text("its result would depend on the Go scheduler")
	return f
}

// ruleReplayStep returns the step of the rule that the schedule of the request names.
func (s *session) ruleReplayStep() (step, bool) {
	for _, rule := range s.ruleSteps() {
		if findings.RuleSchedule(rule.RuleName) == s.Schedule {
			return rule, true
		}
	}
	return step{}, false
}

package userlock

import (
	"redislocklab/simulations/contract"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/preflight"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// allSteps returns the steps for a lock without a checklist: all races, explorations and rules.
func (s *session) allSteps() (steps []step) {
	if s.subject.Nodes > 1 {
		return []step{{Finding{Step: "the lock"}, func(f Finding) Finding {
			f.Verdict, f.Reason = verdict.NotJudged, "the lock needs several Redis servers, and the judge has one"
			return f
		}}}
	}
	s.examine()
	if s.Race+s.Schedule != "" {
		return []step{s.replayStep()}
	}
	for _, race := range races.All() {
		if s.needsRealTime(race) {
			steps = append(steps, notSimulated(race))
		} else {
			steps = append(steps, s.raceStep(race.Name))
		}
	}
	if s.RealTime == "" {
		steps = append(steps, step{explorationOf(s.Bounds), s.exploreAllBreaks})
	}
	steps = append(append(steps, s.serverSteps()...), s.ruleSteps()...)
	if s.Remaining > 0 {
		steps = steps[len(steps)-s.Remaining:]
	}
	return steps
}

// replayStep is for a request that names a race or a schedule. A race runs in real time if it does so in a judgement.
func (s *session) replayStep() step {
	if s.Schedule != "" && s.RealTime != "" {
		return step{Finding{Step: s.Schedule}, func(f Finding) Finding {
			return f.with(verdict.Report{Verdict: verdict.NotJudged, Reason: s.RealTime + ", so its schedules cannot be simulated"})
		}}
	}
	if s.Race != "" {
		for _, step := range s.serverSteps() {
			if step.Race == s.Race {
				return step
			}
		}
	}
	all := []explorer.Bounds{s.Bounds}
	if s.Bounds.Check != nil { // a delay would hide a worse violation: see nextBounds
		all = append(all, s.Bounds)
		all[0].ExcuseDelays = s.Bounds.Check
	}
	return s.singleStep(all)
}

// ruleSteps returns a step for each rule that the lock should keep.
func (s *session) ruleSteps() (steps []step) {
	if s.RealTime != "" { // the rules are simulated
		return nil
	}
	for _, rule := range contract.Rules(s.subject) {
		if s.Program != "" && rule.Kind != contract.General {
			continue
		}
		f := Finding{Step: "rule: " + rule.Name, RuleName: rule.Name, Convention: rule.Kind == contract.Convention}
		steps = append(steps, s.rulesStep(f, func(name string) bool { return name == rule.Name }))
	}
	return steps
}

// OnServer ends the name of a race that runs on the server of REDIS_URL.
const OnServer = " on your server"

// serverSteps returns the races that can run on the server of REDIS_URL, if there is one.
func (s *session) serverSteps() (steps []step) {
	if s.Program != "" {
		return s.realTimeSteps()
	}
	if s.Offline {
		return nil
	}
	server, err := realredis.FromEnvironment()
	if err != nil || server == nil || preflight.Check(s.t, s.subject).Admission != nil { // that needs copies of the data
		return nil
	}
	unfit := s.whyNotInRealTime()
	for _, race := range races.All() {
		switch {
		case server.CanPlay(race.Scenario, s.subject) != nil || race.OneProcess:
		case unfit != "":
			steps = append(steps, notJudged(race, unfit))
		default:
			steps = append(steps, s.serverStep(*server, race, s.subject))
		}
	}
	return steps
}

// onServer returns the lock as it runs in real time.
func (s *session) onServer() locks.Subject {
	if s.realTime.New == nil {
		return s.subject
	}
	subject := s.realTime
	subject.Key, subject.Keeps, subject.Lease = s.subject.Key, s.subject.Keeps, s.subject.Lease
	return subject
}

func (s *session) serverStep(server realredis.Redis, race races.Race, subject locks.Subject) step {
	place := OnServer
	if s.Program != "" {
		place = InRealTime
	}
	traits := s.traits
	traits.RealTime = true
	play := func() verdict.Report {
		report, err := realredis.Play(s.t, race.For(traits), subject, race.Lease(), server)
		if err != nil {
			return verdict.Report{Verdict: verdict.NotJudged, Reason: err.Error()}
		}
		return report
	}
	return step{Finding{Step: race.Name + place, Race: race.Name, OnServer: true}, func(f Finding) Finding {
		report := play()
		if report.Verdict == verdict.Broken && traits.Renews != nil && report.Trace.Has(trace.LeaseEnded) && undisturbed(report.Trace) {
			report = play() // on a busy machine, a correct watchdog can be too late once
		}
		return f.with(report)
	}}
}

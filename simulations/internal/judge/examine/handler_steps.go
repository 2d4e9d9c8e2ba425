package examine

import (
	"os"
	"testing"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/simulator/verdict"
)

// JudgeHandler is Judge for an exercise of the ticket shop. Only the program that package gobuild builds calls it. Each
// element of processes initializes the package of one process, and returns the function that the exercise asks for.
func JudgeHandler(t *testing.T, processes []func() any) {
	s := &session{t: t}
	if !s.begin() {
		return
	}
	steps, err := s.handlerSteps(func(process int) any {
		intercept.Heart.Add(1)
		markRun()
		return processes[process]()
	})
	if err != nil {
		s.report(findings.Finding{Verdict: verdict.NotJudged, Reason: err.Error()})
	}
	s.judge(steps, true)
	os.Exit(1) // see session.run
}

// handlerSteps returns a step for each situation of the request.
func (s *session) handlerSteps(start func(process int) any) (steps []step, err error) {
	exercise, _ := shopcheck.ExerciseIn(s.Folder)
	handler, err := exercise.Handler(start)
	if err != nil {
		return nil, err
	}
	situations, schedule, err := exercise.Select(s.Race, s.Schedule)
	if err != nil {
		return nil, err
	}
	for _, situation := range situations {
		steps = append(steps, step{findings.Finding{Step: situation.Name}, func(f findings.Finding) findings.Finding {
			result, err := exercise.Check(s.t, handler, situation, schedule)
			if err == nil {
				f.Message, f.Trace = shopcheck.Timeline(result), result.Trace
			}
			return f.With(shopcheck.Report(result, err))
		}})
	}
	return steps, nil
}

package workshop

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/userlock"
)

// Request says what to judge: the whole exercise, or only one race or schedule.
type Request struct {
	Race, Schedule string
	Files          userlock.Files     // replace the reader's files; nil: judge those
	Together       *userlock.Together // if the files were built together with others
	Patience       time.Duration      // end a lock after this time without progress; 0: some seconds
}

// Check returns an error if the request names a race or a situation that the exercise does not have.
func (e Exercise) Check(request Request) (err error) {
	if shop, found := shopcheck.ExerciseIn(e.Folder); found {
		_, _, err = shop.Select(request.Race, request.Schedule)
	} else if request.Race != "" {
		_, err = simulations.FindScenario(request.Race, simulations.Scenarios())
	}
	return err
}

// Run builds the exercise and judges it. root is the folder of go.mod. The result contains everything that
// is wrong with the lock; an error means that the judge could not do its work.
func (e Exercise) Run(ctx context.Context, root string, request Request) (userlock.Judged, error) {
	files := request.Files
	if files == nil {
		var err error
		files, err = e.ReaderFiles(root)
		if err != nil {
			return userlock.Judged{}, err
		}
	}
	request.Files = files
	lock := e.Lock(request)
	judged, err := lock.Run(ctx, root, nil)
	if err != nil || judged.Compiler != "" {
		return judged, err
	}
	judged.Files = files
	if e.IsHandler() { // the advice is about locks
		return judged, nil
	}
	judged.Crash = cmp.Or(judged.Crash, crashSentence(judged.Last()))
	judged.Advice = commonMistake(files, judged.Last())
	if busy := judged.Last().Cause == cause.Busy; busy || judged.Crash != "" {
		judged.Advice = e.missingUnlock(files, busy)
	}
	if (judged.Last().Invariant == judge.Told || e.skippedSteps(judged)) && !hasContext(files) {
		judged.Advice = i18n.Text("The lock has no method Context() context.Context, so it cannot report the loss.")
	}
	return judged, nil
}

// Lock returns the lock that Run builds and judges.
func (e Exercise) Lock(request Request) userlock.Lock {
	lock := userlock.Lock{
		Folder: e.Folder, Files: request.Files, Together: request.Together,
		Race: request.Race, Schedule: request.Schedule, Checklist: e.checklist(), Patience: request.Patience,
	}
	if e.IsHandler() {
		lock.Constructor = "Buy"
	}
	return lock
}

// crashSentence says how the lock ended the run of a finding. It returns "" if the run has events: then its
// timeline explains more.
func crashSentence(f userlock.Finding) string {
	if f.Invariant != judge.Sound || f.Run == nil || len(f.Run.Trace) > 0 {
		return ""
	}
	return f.Run.Sentence
}

// checklist returns what the exercise requires, in the order in which it is judged.
func (e Exercise) checklist() *userlock.Checklist {
	list := userlock.Checklist{SkippedRules: e.Spared, Races: append(slices.Clone(e.Earlier), e.Race), Explorations: e.Orders}
	if e.Steps != nil { // a half-finished step can break an earlier race, but only its own rules name the cause
		list.Races, list.LastRaces = []string{e.Race}, slices.Clone(e.Earlier)
	}
	for i, step := range e.Steps {
		list.RuleGroups = append(list.RuleGroups, userlock.RuleGroup{Name: rulesOfStep(i + 1), Number: i + 1, Rules: step.rules})
	}
	for _, name := range e.After {
		if isRule(name) {
			list.LastRules = append(list.LastRules, name)
		} else {
			list.LastRaces = append(list.LastRaces, name)
		}
	}
	return &list
}

// rulesOfStep returns the name of the check that has the rules of a step. The first step is 1.
func rulesOfStep(n int) string { return fmt.Sprint("the rules of step ", n) }

// skippedSteps reports whether the judge has gone past the race of the exercise without checking the rules of its steps.
func (e Exercise) skippedSteps(j userlock.Judged) bool {
	race := slices.IndexFunc(j.Findings, func(f userlock.Finding) bool { return f.Race == e.Race })
	return e.Steps != nil && race >= 0 && race+1 < len(j.Findings) && j.Findings[race+1].Group != 1
}

// isRule reports whether a name is a rule of the contract, and not a race.
func isRule(name string) bool {
	_, err := simulations.FindScenario(name, simulations.Scenarios())
	return err != nil
}

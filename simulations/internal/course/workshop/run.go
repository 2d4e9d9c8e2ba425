package workshop

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// Request says what to judge: the whole exercise, or only one race or schedule.
type Request struct {
	Race, Schedule string
	Files          findings.Files     // replace the reader's files; nil: judge those
	Together       *userlock.Together // if the files were built together with others
	Patience       time.Duration      // end a lock after this time without progress; 0: some seconds

	Progress func(findings.Finding) // gets the current check a few times a second; it may be nil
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
func (e Exercise) Run(ctx context.Context, root string, request Request) (findings.Judged, error) {
	files := request.Files
	if files == nil {
		var err error
		files, err = e.ReaderFiles(root)
		if err != nil {
			return findings.Judged{}, err
		}
	}
	request.Files = files
	if refusal, refused := e.refuse(request); refused {
		return refusal, nil
	}
	lock := e.Lock(request)
	judged, err := lock.Run(ctx, root, request.Progress)
	if err != nil || judged.Compiler != "" {
		return judged, err
	}
	judged.Files = files
	if e.IsHandler() {
		if !e.Untouched(root, files) { // finding the starter's mistake is the exercise
			judged.Advice = handlerMistake(judged.Last())
		}
		return judged, nil
	}
	judged.Crash = cmp.Or(judged.Crash, crashSentence(judged.Last()))
	last := judged.Last()
	judged.Advice = cmp.Or(e.deniedRelease(last), commonMistake(files, last), e.deniedRenewal(last), timingMistake(last), e.slowWaiter(last))
	if busy := last.Cause == cause.Busy; busy || judged.Crash != "" {
		judged.Advice = e.missingUnlock(files, busy)
	}
	judged.Advice = strings.TrimSpace(e.shippedScript(root, files) + "\n\n" + judged.Advice + "\n\n" + skippedRelease(last))
	return judged, nil
}

// refuse returns the result for files that are not worth building: they declare a name twice, have a script that Redis
// rejects, or lack a method. Without that method, the judge would apply the rules for another kind of lock. A single race
// can run without it.
func (e Exercise) refuse(request Request) (refusal findings.Judged, refused bool) {
	code, valid := parse(request.Files)
	if !valid {
		return refusal, false
	}
	if sentence := cmp.Or(e.clash(code), markedScript(request.Files)); sentence != "" {
		return findings.Judged{Compiler: strings.TrimSpace(drawing.Fill(markdown.Width-2, sentence))}, true
	}
	if request.Race+request.Schedule != "" {
		return refusal, false
	}
	reason, advice := code.missingMethod(e.methods)
	return findings.Judged{Cause: cause.MissingMethod, Reason: reason, Advice: advice, Files: request.Files}, reason != ""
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

// crashSentence says how the lock ended the run of a finding. It returns "" if the run has reached its end.
func crashSentence(f findings.Finding) string {
	if f.Invariant != oracle.Sound || f.Run == nil {
		return ""
	}
	return f.Run.Sentence
}

// checklist returns what the exercise requires, in the order in which it is judged.
func (e Exercise) checklist() *examine.Checklist {
	list := examine.Checklist{SkippedRules: e.Spared, Races: append(slices.Clone(e.Earlier), e.Race), Explorations: e.Orders}
	if e.Steps != nil { // a half-finished step can break an earlier race, but only its own rules name the cause
		list.Races, list.LastRaces = append([]string{e.Race}, e.withRace...), slices.Clone(e.Earlier)
	}
	for i, step := range e.Steps {
		list.RuleGroups = append(list.RuleGroups, examine.RuleGroup{Name: rulesOfStep(i + 1), Number: i + 1, Rules: step.rules})
	}
	for _, name := range e.After {
		if isRule(name) {
			list.LastRules = append(list.LastRules, name)
		} else {
			list.LastRaces = append(list.LastRaces, name)
		}
	}
	list.LastRules = append(list.LastRules, "recovery after a lost reply") // so that it hides no clearer result
	return &list
}

// rulesOfStep returns the name of the check that has the rules of a step. The first step is 1.
func rulesOfStep(n int) string { return fmt.Sprint("the rules of step ", n) }

// isRule reports whether a name is a rule of the contract, and not a race.
func isRule(name string) bool {
	_, err := simulations.FindScenario(name, simulations.Scenarios())
	return err != nil
}

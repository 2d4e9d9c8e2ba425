package lab

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"path/filepath"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/verdict"
)

// checkExercises returns an error unless every starter fails in the race that its exercise is about, and in
// nothing before, and every answer passes. It ignores what a reader has written.
func (l *Lab) checkExercises(arguments) error {
	ctx, stop := interruptible()
	defer stop()
	together := l.buildExercises(ctx, func(e workshop.Exercise) []findings.Files {
		starter, _ := e.Starter(l.Root) // checkExercise returns the errors
		answer, _ := e.Solution(l.Root)
		return []findings.Files{starter, answer}
	})
	defer together.Remove()
	var all error
	for e, err := range forEachExercise(func(e workshop.Exercise) error { return l.checkExercise(ctx, e, together) }) {
		if err != nil {
			all = errors.Join(all, fmt.Errorf("exercise %d: %w", e.Number, err))
			continue
		}
		fmt.Fprintf(l.Out, "exercise %d: the starter breaks in %s, and a correct answer passes\n", e.Number, e.Race)
	}
	return all
}

func (l *Lab) checkExercise(ctx context.Context, e workshop.Exercise, together *userlock.Together) error {
	starter, noStarter := e.Starter(l.Root)
	answer, noAnswer := e.Solution(l.Root)
	if err := errors.Join(noStarter, noAnswer); err != nil {
		return err
	}
	failed, noRun := e.Run(ctx, l.Root, workshop.Request{Files: starter, Together: together})
	passed, noRun2 := e.Run(ctx, l.Root, workshop.Request{Files: answer, Together: together})
	err := errors.Join(noRun, noRun2, checkStarter(e, failed), l.checkGivenFiles(e, starter))
	if !passed.Done() {
		err = errors.Join(err, fmt.Errorf("the correct answer does not pass: %s%s%+v", passed.Compiler, passed.Crash, passed.Last()))
	}
	return err
}

// checkStarter returns an error unless the last step is the race of the exercise, and breaks its promise.
func checkStarter(e workshop.Exercise, j findings.Judged) error {
	last := j.Last()
	switch {
	case j.Compiler != "":
		return fmt.Errorf("the starter does not compile:\n%s", j.Compiler)
	case last.Step != e.Race || last.Verdict != verdict.Broken:
		return fmt.Errorf("the starter must break in %s:\n%s", e.Race, stepList(e, j))
	case e.IsHandler(): // a handler makes no promises
		return nil
	}
	scenario, err := simulations.FindScenario(e.Race, simulations.Scenarios())
	if err == nil && last.Invariant != scenario.About {
		return fmt.Errorf("the starter must break in %s, and break %s:\n%s", e.Race, scenario.About, stepList(e, j))
	}
	return err
}

// checkGivenFiles returns an error if a file that the reader does not change differs from that of the stage.
func (l *Lab) checkGivenFiles(e workshop.Exercise, starter findings.Files) error {
	current, err := e.ReaderFiles(l.Root)
	if err != nil {
		return err
	}
	for _, name := range e.Given {
		if filepath.Ext(name) == ".lua" && !e.Untouched(l.Root, current) { // a reader's lock may bring its own script
			continue
		}
		if !bytes.Equal(current[name], starter[name]) {
			return fmt.Errorf("%s/%s differs from that of %s", e.Folder, name, e.From)
		}
	}
	return nil
}

// buildExercises builds the files of all exercises together. The result is nil if that is not possible, and then each
// is built alone.
func (l *Lab) buildExercises(ctx context.Context, files func(workshop.Exercise) []findings.Files) *userlock.Together {
	var locks []userlock.Lock
	for _, e := range workshop.All() {
		for _, files := range files(e) {
			locks = append(locks, e.Lock(workshop.Request{Files: files}))
		}
	}
	together, _ := userlock.BuildTogether(l.showingBuilds(ctx), l.Root, locks)
	return together
}

// forEachExercise calls run for every exercise, and yields the results in order. It judges two exercises at a time.
func forEachExercise[T any](run func(workshop.Exercise) T) iter.Seq2[workshop.Exercise, T] {
	exercises := workshop.All()
	results := make([]chan T, len(exercises))
	for i := range results {
		results[i] = make(chan T, 1)
	}
	go func() {
		slots := make(chan struct{}, 2)
		for i, e := range exercises {
			slots <- struct{}{}
			go func() {
				results[i] <- run(e)
				<-slots
			}()
		}
	}()
	return func(yield func(workshop.Exercise, T) bool) {
		for i, e := range exercises {
			if !yield(e, <-results[i]) {
				return
			}
		}
	}
}

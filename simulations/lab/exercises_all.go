package lab

import (
	"context"
	"iter"

	"redislocklab/simulations/userlock"
	"redislocklab/simulations/workshop"
)

// buildExercises builds the files of all exercises together. The result is nil if that is not possible, and then each
// is built alone.
func (l *Lab) buildExercises(ctx context.Context, files func(workshop.Exercise) []userlock.Files) *userlock.Together {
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

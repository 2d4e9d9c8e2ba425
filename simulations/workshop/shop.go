package workshop

import (
	"fmt"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/shopcheck"
)

// shopExercises returns the exercises in which the reader corrects a handler of the ticket shop.
func shopExercises() (all []Exercise) {
	for _, e := range shopcheck.Exercises() {
		all = append(all, Exercise{
			Number: e.Number, Title: e.Title, Folder: e.Folder(), Race: e.FailsIn,
			Next: commands.Make("exercise", fmt.Sprint(e.Number+1)),
		})
	}
	all[len(all)-1].Next = commands.Make("shop", "", "", "change")
	return all
}

func (e Exercise) inShop() bool {
	_, found := shopcheck.ExerciseIn(e.Folder)
	return found
}

// file returns the name of the file that the reader edits.
func (e Exercise) file() string {
	if e.inShop() {
		return shopcheck.HandlerFile
	}
	return "lock.go"
}

package lab

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
)

// continuesLock reports whether an exercise can begin with the reader's solution of the previous one.
func continuesLock(e workshop.Exercise) bool { return e.Number > 1 && !e.Optional && !e.IsHandler() }

// hasSkeleton reports whether the starter has code and TODOs for the exercise's steps, which a carried lock would lack.
func hasSkeleton(e workshop.Exercise) bool { return e.Steps != nil }

func carryCommand(e workshop.Exercise) string { return commands.Make("carry", fmt.Sprint(e.Number)) }

// carry replaces an exercise's starter with the reader's solution of the previous exercise.
func (l *Lab) carry(args arguments) error { return l.carryTo(args.number, l.runExercise) }

func (l *Lab) carryTo(number string, check checker) error {
	to, err := workshop.Find(number)
	if err != nil || !continuesLock(to) {
		return l.refuseCarry(i18n.Sprintf("Only exercises 2 to 5 build on the previous lock. Choose one of them, as in `%s`.",
			commands.MakeExample("carry")))
	}
	from := workshop.All()[to.Number-2]
	judged, err := check(from, workshop.Request{})
	if err != nil {
		return err
	}
	if !judged.Done() {
		return l.refuseCarry(i18n.Sprintf("Exercise %d isn't solved yet, so nothing was copied. `%s` shows why. Once it passes, run `%s` again.",
			from.Number, exerciseCommand(from), carryCommand(to)))
	}
	outcome, err := l.copyLock(from, judged.Files, to)
	if errors.Is(err, workshop.ErrChanged) {
		outcome += "\n\n" + i18n.Sprintf("To start over with that lock, run `%s`, which backs up your files, and then `%s`.",
			commands.Make("reset", number), carryCommand(to))
	}
	if err != nil {
		return l.refuseCarry(outcome)
	}
	next := exerciseCommand(to)
	if l.courseIsAt(to) {
		next = commands.Make("next")
	}
	return l.print(outcome + "\n\n" + i18n.Sprintf("Your turn: edit `%s`, then run `%s`", l.editedFile(to), next) + "\n")
}

// refuseCarry prints the reason, which is in Markdown, and makes the command fail.
func (l *Lab) refuseCarry(reason string) error {
	return cmp.Or[error](l.print(reason+"\n"), exitStatus(1))
}

// copyLock copies the lock that solves one exercise to the next, unless the reader has worked on that one. The outcome
// tells the reader in Markdown what has happened, even if there is an error.
func (l *Lab) copyLock(from workshop.Exercise, solved findings.Files, to workshop.Exercise) (outcome string, err error) {
	before, _ := to.ReaderFiles(l.Root) // Carry returns the error
	err = from.Carry(l.Root, solved, to)
	if errors.Is(err, workshop.ErrChanged) {
		return i18n.Sprintf("Exercise %d already has code of yours, so your lock from exercise %d was not copied there.", to.Number, from.Number), err
	} else if err != nil {
		return i18n.Sprintf("Your lock could not be copied to `%s`: %s.", l.path(to.Folder), reasonOf(err)), err
	}
	outcome = i18n.Sprintf("Your lock was copied to `%s`, so you can keep building on it. If you prefer exercise %d's starter, `%s` restores it.",
		l.path(to.Folder), to.Number, commands.Make("reset", fmt.Sprint(to.Number))) + "\n\n"
	after, err := to.ReaderFiles(l.Root)
	if err != nil { // only the list of files is missing
		return outcome, nil
	}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		file := l.path(to.Folder + "/" + name)
		if now, exists := after[name]; !exists {
			outcome += "- " + i18n.Sprintf("removed: `%s`", file) + "\n"
		} else if !bytes.Equal(now, before[name]) {
			outcome += "- " + i18n.Sprintf("replaced: `%s`", file) + "\n"
		}
	}
	return outcome, nil
}

package commands

import (
	"os"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// MakeCall is one goal of make's command line.
type MakeCall struct {
	goal  string   // the one to run now
	goals []string // all of the command line

	// Typed has the typed variables, as NAME=VALUE. The caller takes those of Settings out.
	Typed []string
}

// ReadMakeCall returns the call in the arguments of the lab's program. found is false if they are not from make.
func ReadMakeCall(args []string) (call MakeCall, found bool) {
	if len(args) < 3 || args[0] != "--make" {
		return MakeCall{}, false
	}
	call = MakeCall{goal: args[1], goals: strings.Fields(args[2])}
	if !slices.Contains(call.goals, call.goal) { // it is a prerequisite of another goal
		call.goals = []string{call.goal}
	}
	for _, word := range slices.Sorted(slices.Values(args[3:])) {
		name, _, _ := strings.Cut(word, "=")
		isExact := slices.Contains(variablesOf(table...), name)
		isFromUser := !isNested() && !isForMake(name)
		if isExact || isFromUser {
			call.Typed = append(call.Typed, word)
		}
	}
	return call, true
}

// isNested reports whether another make has started the lab's make. It passes its own variables on as if they were typed,
// so only exact names count, and unused ones are not worth a note.
func isNested() bool {
	level, _ := strconv.Atoi(os.Getenv("MAKELEVEL"))
	return level > 1
}

// isForMake reports whether make itself reads a variable.
func isForMake(name string) bool {
	ofMakefile := []string{"FAST_BUILD", "fast_build", "SLOW_FLAGS", "slow_flags", "LAB", "LAB_PROGRAM", "PACKAGES"}
	return slices.Contains(ofMakefile, name) || strings.HasPrefix(name, "MAKE")
}

// Arguments returns the arguments for Parse, and a note about unused variables, which may be empty. It checks all
// goals, so that nothing runs if a later one is wrong.
func (c MakeCall) Arguments() (args []string, note string, err error) {
	if err := c.checkGoals(); err != nil {
		return nil, "", err
	}
	typed, err := readVariables(c.Typed)
	if err != nil {
		return nil, "", err
	}
	var all []Command
	for _, goal := range c.goals {
		command, goalArgs, err := argumentsOf(goal, typed)
		if err != nil {
			return nil, "", err
		}
		if goal == c.goal {
			args = goalArgs
		}
		all = append(all, command)
	}
	if err := c.checkSpelling(typed); err != nil {
		return nil, "", err
	}
	return args, c.noteUnused(typed, slices.Sorted(slices.Values(variablesOf(all...)))), nil
}

// argumentsOf returns the command of a goal, and its arguments. A goal that the table lacks has neither.
func argumentsOf(goal string, typed variableSet) (Command, []string, error) {
	candidates, number := commandsOf(goal)
	if len(candidates) == 0 {
		return Command{}, nil, nil
	}
	command, err := choose(candidates, typed)
	if err != nil {
		return command, nil, err
	}
	args := []string{command.Name}
	for _, arg := range command.Args {
		if arg == inTarget {
			args = append(args, number)
			continue
		}
		words, err := typed.wordsFor(command, arg)
		if err != nil {
			return command, nil, err
		}
		args = append(args, words...)
	}
	if command.Name != "" {
		_, _, err = Parse(args)
	}
	return command, args, err
}

// ForShell returns shell code that exports the variables in args and the language, if the goal is one that runs other
// programs than the lab, such as peers. Otherwise, it returns "".
func ForShell(args []string) string {
	if args[0] != "" {
		return ""
	}
	code := "export LAB_LANG=" + i18n.Language()
	for _, word := range args[1:] {
		code += " '" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
	return code
}

// choose returns the command that a goal means. play, replay and report have a second one, for a lock of the user.
func choose(candidates []Command, typed variableSet) (Command, error) {
	forStage := candidates[0]
	if len(candidates) == 1 {
		return forStage, nil
	}
	forLock := candidates[1]
	typedLock := typed.withValue(lockVariables)
	switch {
	case typed["STAGE"] != "" && len(typedLock) > 0:
		return forStage, excludeEachOther("STAGE", typedLock[0])
	case typed["STAGE"] == "" && len(typed.orExported(lockVariables).withValue(lockVariables)) > 0:
		return forLock, nil
	}
	return forStage, nil
}

// checkSpelling returns an error for a variable that looks like a typing mistake.
func (c MakeCall) checkSpelling(typed variableSet) error {
	var right []string
	for _, goal := range c.goals {
		candidates, _ := commandsOf(goal)
		right = append(right, variablesOf(candidates...)...)
	}
	for _, name := range typed.namesExcept(right) {
		if err := misspelled(name, right); err != nil {
			return err
		}
	}
	return nil
}

// noteUnused names the typed variables that no goal reads. They are no error, because they may be meant for a program that
// the lab starts. Of several goals, only the first that runs the lab has the note.
func (c MakeCall) noteUnused(typed variableSet, read []string) string {
	unused := typed.withValue(typed.namesExcept(read))
	if len(unused) == 0 || isNested() || c.goal != c.firstGoalOfLab() {
		return ""
	}
	note := i18n.Sprintf("Note: \"make %s\" does not use %s.", strings.Join(c.goals, " "), strings.Join(unused, ", "))
	if len(read) > 0 {
		note += "\n" + i18n.Sprintf("It uses these variables: %s.", strings.Join(slices.Concat(read, settings), ", "))
	}
	return note
}

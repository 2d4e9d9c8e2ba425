package lab

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

// arguments has the arguments of a command as they were typed. One that was not given is "".
type arguments struct {
	number string // of a stage or an exercise
	stage  string // a lock of the lab
	lock   string // a lock of the user: its folder, or a value of commands.Program or commands.Java
	run    string // a race or a schedule

	runVariable string // the name that the user gave run: see commands.RunVariable

	race, schedule, moves                      string
	actors, expiries, faults, promises, sample string
	handler, situation                         string
	show, hint, format, rules                  string
}

// nameArguments returns the values of a command's arguments, which are in the order of its table entry.
func nameArguments(c commands.Command, values []string) (a arguments) {
	fields := map[commands.Arg]*string{
		"%": &a.number, "STAGE": &a.stage, "LOCK PROGRAM JAVA_LOCK JAVA_CP": &a.lock, "RACE SCHEDULE": &a.run,
		"RACE": &a.race, "SCHEDULE": &a.schedule, "MOVES": &a.moves,
		"ACTORS": &a.actors, "EXPIRIES": &a.expiries, "FAULTS": &a.faults, "PROMISES": &a.promises, "SAMPLE": &a.sample,
		"HANDLER": &a.handler, "CASE": &a.situation,
		"SHOW": &a.show, "N": &a.hint, "FORMAT": &a.format, "RULES": &a.rules,
	}
	for i, name := range c.Args {
		*fields[name] = values[i]
	}
	return a
}

// parseExploration reads a lock of the lab and the bounds of an exploration. Missing bounds have their defaults.
func parseExploration(args arguments) (locks.Subject, explorer.Bounds, error) {
	if args.stage == "" {
		return locks.Subject{}, explorer.Bounds{}, i18n.Errorf("STAGE is missing: for example, STAGE=2 selects stage 2")
	}
	subject, err := simulations.FindSubject(args.stage, subjects())
	bounds, noBounds := parseBounds(args.actors, args.expiries, args.faults)
	return subject, bounds, errors.Join(err, noBounds)
}

// parseBounds reads ACTORS, EXPIRIES and FAULTS; "" is the default: 2, 1 and 0.
func parseBounds(actors, expiries, faults string) (explorer.Bounds, error) {
	a, noActors := parseNumber("ACTORS", actors, 2, 1, 4)
	e, noExpiries := parseNumber("EXPIRIES", expiries, 1, 0, 9)
	f, noFaults := parseNumber("FAULTS", faults, 0, 0, 9)
	if e == 0 {
		e = -1 // in Bounds, 0 is the default
	}
	return explorer.Bounds{Actors: a, Expiries: e, Faults: f}, errors.Join(noActors, noExpiries, noFaults)
}

// parseNumber reads the value of a variable; "" is the default.
func parseNumber(variable, value string, byDefault, least, most int) (int, error) {
	n, err := strconv.Atoi(cmp.Or(value, strconv.Itoa(byDefault)))
	if err != nil || n < least || n > most {
		return 0, i18n.Errorf("%s=%s: the value must be a number from %d to %d", variable, value, least, most)
	}
	return n, nil
}

// parsePromises reads PROMISES; nil: those that the lock makes.
func parsePromises(text string) (promises []oracle.Invariant, err error) {
	for _, name := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' }) {
		if !slices.Contains(oracle.Invariants(), oracle.Invariant(name)) {
			return nil, i18n.Errorf("there is no promise %q; PROMISES can contain these:\n  %s", name, list(oracle.Invariants()))
		}
		promises = append(promises, oracle.Invariant(name))
	}
	return promises, nil
}

// parseLock reads a lock of the user, with its bounds and promises. By default, it has one fault, and a limit for the
// number of its interleavings.
func parseLock(args arguments) (lock userlock.Lock, err error) {
	if args.lock == "" && os.Getenv("JAVA_CP") != "" {
		return lock, i18n.Errorf("JAVA_LOCK is missing: set it to the adapter's class name, such as com.shop.LabAdapter")
	}
	if args.lock == "" {
		return lock, i18n.Errorf("LOCK is missing: %s", commands.MakeExample("judge"))
	}
	folder, err := expandHome(args.lock)
	if err != nil {
		return lock, err
	}
	if program, found := commands.CutProgram(folder); found {
		lock.Program = program
	} else {
		lock.Folder = folder
	}
	lock.Length = userlock.DefaultLength()
	byDefault := userlock.DefaultBounds()
	lock.Bounds, err = parseBounds(args.actors, args.expiries, cmp.Or(args.faults, strconv.Itoa(byDefault.Faults)))
	if err != nil {
		return lock, err
	}
	if args.actors+args.expiries == "" {
		lock.Bounds.MaxCommands = byDefault.MaxCommands
	}
	lock.Bounds.Check, err = parsePromises(args.promises)
	return lock, err
}

// expandHome replaces "~" by the home folder in the folder of a lock, or in each entry of its class path. Most shells do
// not do that after "LOCK=". The command of PROGRAM stays as it is, because a shell runs it.
func expandHome(lock string) (string, error) {
	class, classPath, isJava := commands.CutJava(lock)
	if !isJava {
		return fromHome(lock)
	}
	entries := strings.Split(classPath, string(filepath.ListSeparator))
	for i, entry := range entries {
		expanded, err := fromHome(entry)
		if err != nil {
			return "", err
		}
		entries[i] = expanded
	}
	return commands.Java(class, strings.Join(entries, string(filepath.ListSeparator))), nil
}

// fromHome replaces a first element "~" of a path.
func fromHome(path string) (string, error) {
	if path != "~" && !strings.HasPrefix(filepath.ToSlash(path), "~/") {
		return path, nil
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return "", i18n.Errorf("cannot find your home folder: type the path without ~")
	}
	return home + path[1:], nil
}

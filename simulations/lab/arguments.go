package lab

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/userlock"
)

// parseExploration reads a lock and the bounds of an exploration: args are STAGE, ACTORS, EXPIRIES and
// FAULTS. Missing bounds have their defaults.
func parseExploration(args ...string) (locks.Subject, explorer.Bounds, error) {
	args = append(args, make([]string, max(0, 4-len(args)))...)
	if args[0] == "" {
		return locks.Subject{}, explorer.Bounds{}, errors.New("STAGE is missing: STAGE=2 is stage 2")
	}
	subject, err := simulations.FindSubject(args[0], subjects())
	bounds, noBounds := parseBounds(args[1], args[2], args[3])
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
		return 0, fmt.Errorf("%s=%s: it must be a number from %d to %d", variable, value, least, most)
	}
	return n, nil
}

// parsePromises reads PROMISES; nil: those that the lock makes.
func parsePromises(text string) (promises []judge.Invariant, err error) {
	for _, name := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' }) {
		if !slices.Contains(judge.Invariants(), judge.Invariant(name)) {
			return nil, fmt.Errorf("there is no promise %q; PROMISES can contain these:\n  %s", name, list(judge.Invariants()))
		}
		promises = append(promises, judge.Invariant(name))
	}
	return promises, nil
}

// parseLock reads the lock to judge: its folder, ACTORS, EXPIRIES, FAULTS and PROMISES. By default, it has
// one fault, and a limit for the number of its interleavings.
func parseLock(folder, actors, expiries, faults, promises string) (lock userlock.Lock, err error) {
	if folder == "" && os.Getenv("JAVA_CP") != "" {
		return lock, errors.New("JAVA_LOCK is missing: it is the name of the adapter's class, such as com.shop.LabAdapter")
	}
	if folder == "" {
		return lock, errors.New("LOCK is missing: " + commands.MakeExample("judge"))
	}
	if folder, err = expandHome(folder); err != nil {
		return lock, err
	}
	if program, found := commands.CutProgram(folder); found {
		lock.Program = program
	} else {
		lock.Folder = folder
	}
	byDefault := userlock.DefaultBounds()
	if lock.Bounds, err = parseBounds(actors, expiries, cmp.Or(faults, strconv.Itoa(byDefault.Faults))); err != nil {
		return lock, err
	}
	if actors+expiries == "" {
		lock.Bounds.MaxCommands = byDefault.MaxCommands
	}
	lock.Bounds.Check, err = parsePromises(promises)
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
		var err error
		if entries[i], err = fromHome(entry); err != nil {
			return "", err
		}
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
		return "", errors.New("the home folder is unknown: type the path without ~")
	}
	return home + path[1:], nil
}

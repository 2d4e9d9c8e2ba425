package lab

import (
	"errors"
	"fmt"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// replay repeats a run: args are the lock, the schedule, the number of processes, and the promises.
func (l *Lab) replay(args []string) error {
	stage, schedule, actors, promises := args[0], args[1], args[2], args[3]
	if schedule == "" {
		return errors.New("SCHEDULE is missing: " + commands.MakeExample("replay"))
	}
	subject, bounds, err := parseExploration(stage, actors)
	if err != nil {
		return err
	}
	if bounds.Check, err = parsePromises(promises); err != nil {
		return err
	}
	if actors == "" {
		bounds.Actors = 0 // as many as the schedule names
	}
	run, err := explorer.TryReplay(l.T, subject, bounds, schedule)
	if err != nil {
		return err
	}
	result := string(run.Verdict)
	if run.Verdict == verdict.Stopped {
		result = "not finished, no promise is broken"
	}
	return l.printRun(schedule, subject.Name, result, run.String())
}

// replayLock repeats a run of the lock in a folder: args are the folder, a schedule or a race, the promises, and the
// number of processes.
func (l *Lab) replayLock(args []string) error {
	folder, run, promises, actors := args[0], args[1], args[2], args[3]
	lock, err := parseLock(folder, actors, "", "", promises)
	if err != nil {
		return err
	}
	if _, err := races.Find(run); err == nil {
		lock.Race = run
	} else if lock.Schedule = run; run == "" {
		return errors.New("SCHEDULE or RACE is missing: " + commands.MakeExample("replay-lock"))
	}
	if actors == "" {
		lock.Bounds.Actors = 0 // as many as the schedule names
	}
	judged, err := l.runLock(lock)
	if err != nil {
		return err
	}
	if !judged.Ran() {
		return l.printWithoutRun(judged.Conclude(lock))
	}
	last := judged.Last()
	if last.Verdict == verdict.NotOffered && lock.Schedule != "" { // the schedule does not fit the lock
		return errors.New(strings.TrimSpace(last.Story))
	}
	return l.printRun(run, judged.Conclude(lock).Folder, string(last.Verdict), last.Story)
}

// printWithoutRun explains why there is no run to show. A lock that ends the process breaks the promise sound:
// this wins a game, and is the result of a replay.
func (l *Lab) printWithoutRun(c userlock.Conclusion) error {
	_, err := fmt.Fprint(l.Out, withoutRun(c, l.colours))
	if c.Verdict == verdict.NotJudged {
		return notJudged
	}
	return err
}

func (l *Lab) printRun(name, lock, result, timeline string) error {
	return l.print(runBlock(fmt.Sprintf("%s on %s: %s\n\n%s", name, lock, result, timeline)))
}

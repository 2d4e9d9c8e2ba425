package lab

import (
	"errors"
	"fmt"
	"strings"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// replay repeats a run of a lock of the lab.
func (l *Lab) replay(args arguments) error {
	if args.schedule == "" {
		return i18n.Errorf("SCHEDULE is missing: %s", commands.MakeExample("replay"))
	}
	subject, bounds, err := parseExploration(args)
	if err != nil {
		return err
	}
	bounds.Check, err = parsePromises(args.promises)
	if err != nil {
		return err
	}
	if args.actors == "" {
		bounds.Actors = 0 // as many as the schedule names
	}
	run, err := explorer.TryReplay(l.T, subject, bounds, args.schedule)
	if err != nil {
		return err
	}
	result, timeline := run.Verdict.Word(), run.String()
	if run.Verdict == verdict.Stopped {
		result = i18n.Text("not finished, no promise broken so far")
		timeline = schedule.EndsEarly() + "\n\n" + timeline
	}
	return l.printRun(args.schedule, subject.Name, result, timeline)
}

// replayLock repeats a run of a lock of the user: a schedule or a race.
func (l *Lab) replayLock(args arguments) error {
	lock, err := parseLock(args)
	if err != nil {
		return err
	}
	if args.run == "" {
		return i18n.Errorf("SCHEDULE or RACE is missing: %s", commands.MakeExample("replay-lock"))
	}
	if _, err := races.Find(args.run); err == nil {
		lock.Race = args.run
	} else if meansSchedule(args) {
		lock.Schedule = args.run
	} else {
		return err
	}
	if args.actors == "" {
		lock.Bounds.Actors = 0 // as many as the schedule names
	}
	judged, err := l.runLock(lock)
	if err != nil {
		return err
	}
	if !judged.Ran() {
		return l.printWithoutRun(lock.Conclude(judged))
	}
	last := judged.Last()
	if last.Verdict == verdict.NotOffered && lock.Schedule != "" { // the schedule does not fit the lock
		return errors.New(strings.TrimSpace(last.Story))
	}
	c := lock.Conclude(judged)
	if remark := c.RemarkOfReplay(); remark != "" {
		last.Story += "\n" + drawing.Fill(markdown.Width-4, remark)
	}
	if last.Cause == cause.NeedsWaitContext { // a timeline shows no contexts
		for _, advice := range c.Guidance {
			last.Story += "\n" + drawing.Fill(markdown.Width-4, advice)
		}
	}
	return l.printRun(args.run, c.Folder, last.Verdict.Word(), last.Story)
}

// meansSchedule reports whether a run that is not a known race was meant as a schedule. The variable's name decides, except
// that RACE also accepts a well-formed schedule.
func meansSchedule(args arguments) bool {
	switch args.runVariable {
	case "SCHEDULE":
		return true
	case "RACE":
		_, err := explorer.ParseSchedule(strings.TrimSuffix(args.run, schedule.RetrySuffix))
		return err == nil || strings.Contains(args.run, ":") // a sequence of calls and a rule have a colon
	}
	return commands.IsSchedule(args.run)
}

// printWithoutRun explains why there is no run to show. A lock that ends the process breaks the promise sound:
// this wins a game, and is the result of a replay.
func (l *Lab) printWithoutRun(c conclusion.Conclusion) error {
	_, err := fmt.Fprint(l.Out, withoutRun(c, l.colours))
	if c.Verdict == verdict.NotJudged {
		return notJudged
	}
	return err
}

func (l *Lab) printRun(name, lock, result, timeline string) error {
	return l.print(runBlock(describeRun(name, lock, result, timeline)))
}

package lab

import (
	"errors"
	"fmt"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
)

// notJudged is the exit status if no verdict about a lock is possible.
const notJudged exitStatus = 2

// judge judges a lock of the user, and prints the result as text or as JSON. Whatever prevents a verdict is part of the
// result, so that a program finds it there.
func (l *Lab) judge(args arguments) error {
	format, rules := args.format, args.rules
	if format != "" && format != "json" {
		fmt.Fprintln(l.Out, i18n.Sprintf("FORMAT=%.20s is unknown: use FORMAT=json, or no FORMAT for text", format))
		return notJudged
	}
	if rules != "" && rules != "all" {
		fmt.Fprintln(l.Out, i18n.Sprintf("RULES=%.20s is unknown: use RULES=all, or no RULES for the general ones", rules))
		return notJudged
	}
	if args.show != "" && args.show != showAll {
		fmt.Fprintln(l.Out, i18n.Sprintf("there is no SHOW=%.20s; SHOW=all shows the result of each race and rule", args.show))
		return notJudged
	}
	if format == "json" {
		i18n.Use("") // programs read it
	}
	var judged findings.Judged
	lock, err := parseLock(args)
	if err != nil {
		judged.Cause = cause.InvalidOption
	} else {
		err = l.findSource(commands.AnySource)
	}
	if err == nil {
		lock.StopsEarly = wantsShortResult(args)
		judged, err = l.runLock(lock)
	}
	if errors.Is(err, interrupted) {
		return err
	} else if err != nil {
		judged.Reason = err.Error()
	}
	result := lock.Conclude(judged)
	if format == "json" {
		err = writeJSON(l.Out, lock, result)
	} else {
		_, err = fmt.Fprint(l.Out, judgeText(lock, result, detail{steps: args.show == showAll, rules: rules == "all"}, l.colours))
	}
	switch {
	case err != nil:
		return err
	case result.Verdict == verdict.NotJudged:
		return notJudged
	case result.Verdict == verdict.Broken:
		return exitStatus(1)
	}
	return nil
}

// wantsShortResult reports whether the user has asked neither for all results, nor for a certain exploration.
func wantsShortResult(args arguments) bool {
	return args.show+args.format+args.actors+args.expiries+args.faults+args.promises == ""
}

// runLock judges a lock in processes of its own, and shows the progress.
func (l *Lab) runLock(lock userlock.Lock) (findings.Judged, error) {
	ctx, stop := interruptible()
	defer stop()
	lock.Dir, lock.Together = l.Dir, l.built
	judged, err := lock.Run(l.showingBuilds(ctx), l.Root, l.judgeReporter(lock))
	l.showProgress("")
	if ctx.Err() != nil {
		return judged, interrupted
	}
	return judged, err
}

// judgeReporter returns a function that shows the judge's progress. A replay is short, so it gets no warning about speed.
func (l *Lab) judgeReporter(lock userlock.Lock) func(findings.Finding) {
	notice, needsWarning := l.noticer(), lock.Race+lock.Schedule == ""
	return func(f findings.Finding) {
		switch {
		case f.Cause == cause.KeysRemain:
			l.warn(f.Step)
		case f.Cause != cause.SlowProgram:
			notice(progressOf(lock, f))
		case needsWarning:
			l.warn(f.Step)
			needsWarning = false
		}
	}
}

// progressOf names the step that runs. The name alone, such as "rule: no connection", would read like a finding.
func progressOf(lock userlock.Lock, f findings.Finding) string {
	return i18n.Sprintf("In progress: %s", describeStep(lock, f))
}

func describeStep(lock userlock.Lock, f findings.Finding) string {
	switch {
	case f.Bounds != nil: // the number of schedules can overflow, and then no longer grows
		return i18n.Sprintf("every interleaving: %s commands so far", drawing.Thousands(f.Commands))
	case f.Sequences && !f.OnServer:
		return i18n.Sprintf("sequences of calls: %d", f.Schedules)
	case f.OnServer && lock.Program != "":
		return i18n.Sprintf("%s in real time", f.Race)
	case f.OnServer:
		return i18n.Sprintf("%s on your server", f.Race)
	case f.RuleName != "": // the names of rules have no translation
		return fmt.Sprintf(i18n.TextIn("progress", "rule: %s"), f.RuleName)
	default:
		return f.Title()
	}
}

package lab

import (
	"errors"
	"fmt"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// notJudged is the exit status if no verdict about a lock is possible.
const notJudged exitStatus = 2

// judge judges the lock in a folder: args are the folder, the number of processes, expiries and faults, the
// promises, the format of the result ("json", or "" for text), and which rules the text lists: "all", or "" for
// those that every lock should keep. Whatever prevents a verdict is part of the result, so that a program finds
// it there.
func (l *Lab) judge(args arguments) error {
	format, rules := args.format, args.rules
	if format != "" && format != "json" {
		fmt.Fprintf(l.Out, "FORMAT=%.20s is unknown: use FORMAT=json, or no FORMAT for text\n", format)
		return notJudged
	}
	if rules != "" && rules != "all" {
		fmt.Fprintf(l.Out, "RULES=%.20s is unknown: use RULES=all, or no RULES for the general ones\n", rules)
		return notJudged
	}
	if format == "json" {
		translate.Use("") // programs read it
	}
	lock, err := parseLock(args)
	if err == nil {
		err = l.findSource(commands.AnySource)
	}
	if err == nil {
		_, err = realredis.FromEnvironment()
	}
	var judged userlock.Judged
	if err == nil {
		judged, err = l.runLock(lock)
	}
	if errors.Is(err, interrupted) {
		return err
	} else if err != nil {
		judged.Reason = err.Error()
	}
	result := judged.Conclude(lock)
	if format == "json" {
		err = writeJSON(l.Out, lock, result)
	} else {
		_, err = fmt.Fprint(l.Out, judgeText(lock, result, rules == "all", l.colours))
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

// runLock judges a lock in processes of its own, and shows the progress.
func (l *Lab) runLock(lock userlock.Lock) (userlock.Judged, error) {
	ctx, stop := interruptible()
	defer stop()
	lock.Dir, lock.Together = l.Dir, l.built
	notice := l.noticer()
	judged, err := lock.Run(l.showingBuilds(ctx), l.Root, func(f userlock.Finding) {
		if f.Bounds != nil {
			notice("every interleaving: " + plural(f.Schedules, "schedule"))
		} else {
			notice(f.Step)
		}
	})
	l.showProgress("")
	if ctx.Err() != nil {
		return judged, interrupted
	}
	return judged, err
}

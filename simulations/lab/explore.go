package lab

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// explore tries every interleaving within bounds, or random ones for some time: args are the lock, the
// number of processes, expiries and faults, and the time.
func (l *Lab) explore(args arguments) error {
	subject, bounds, err := parseExploration(args)
	if err != nil {
		return err
	}
	if args.sample != "" {
		return l.sample(subject, bounds, args.sample)
	}
	fmt.Fprintf(l.Out, "%s: %s.\n\n%s", subject.Name, bounds, warnOfDuration(subject, bounds))
	result := explorer.ExploreWhile(l.T, subject, bounds, l.untilInterrupted(time.Now()))
	l.showProgress("")
	return l.printExploration(result, subject, bounds)
}

// printExploration prints a result. The error has the exit status.
func (l *Lab) printExploration(result verdict.Report, subject locks.Subject, bounds explorer.Bounds) error {
	text := runBlock(describeExploration(result, subject, bounds))
	if result.Verdict == verdict.Broken {
		text += breaksWithError
	}
	if err := l.print(text); err != nil {
		return err
	}
	switch result.Verdict {
	case verdict.Broken:
		return exitStatus(1)
	case verdict.Stopped:
		return interrupted
	}
	return nil
}

// warnOfDuration says that an exploration takes long or does not end, and names one that is short.
func warnOfDuration(subject locks.Subject, bounds explorer.Bounds) string {
	if subject.Nodes < 2 || bounds.Actors < 2 {
		return ""
	}
	name := subject.Name
	warn := func(text string) string {
		return markdown.Wrap(translate.Text(fmt.Sprintf("This lock sends %d commands at once. %s", subject.Nodes, text)))
	}
	short := commands.Make("explore", name, "", "0")
	switch {
	case subject.Counts && bounds.Actors == 2 && bounds.Faults == 0 && bounds.Expiries < 1:
		return ""
	case subject.Counts && bounds.Actors == 2 && bounds.Faults == 0 && bounds.Expiries == 1:
		return warn("Two processes have billions of interleavings: this takes minutes. Without an expiry, it takes seconds:") + short + "\n\n"
	case !subject.Counts:
		short = commands.Make("explore", name, "1", "0")
	}
	return warn("There are too many interleavings to try all. Ctrl-C ends this. An exploration that takes seconds:") + short +
		"\nRandom schedules for a minute:\n" + commands.Make("explore", name, "", "", "", "60s") + "\n\n"
}

// describeExploration returns the run that breaks the lock, or what was tried.
func describeExploration(r verdict.Report, subject locks.Subject, bounds explorer.Bounds) string {
	tried := fmt.Sprintf("%s schedules through %s states", drawing.Thousands(r.Schedules), drawing.Thousands(r.States))
	switch {
	case r.Verdict == verdict.NotJudged, r.Verdict == verdict.Broken && r.Schedule == "":
		return r.String()
	case r.Verdict == verdict.Broken:
		return fmt.Sprintf("%s\nBROKEN  %s, by %s\n%s\n", r, r.Violation.Invariant, lastEvent(r.Trace),
			commands.Fold(markdown.Width-4, "Again:  ", replayCommand(subject, bounds, r.Schedule, "")))
	case r.Verdict == verdict.Stopped:
		return fmt.Sprintf("stopped after %s; no promise broke.\n", tried)
	}
	text := fmt.Sprintf("holds   %s\n        %s; none breaks a promise.\n", checkedPromises(subject), tried)
	if judge.OnlyCrashes(subject, judge.Promises(subject)) {
		text += "\n" + noOrphanMeans + "\n"
	}
	if others := otherPromises(subject); others != "" {
		text += "\n" + drawing.Fill(markdown.Width-4, translate.Text("not promised by this lock: "+others))
	}
	if bounds.Faults == 0 {
		text += "\nnot tried: a crash, a lost request, a lost reply, a pause, a delay (FAULTS=1)\n"
	}
	return text + "\n" + drawing.Fill(markdown.Width-2, translate.Text(limits))
}

// checkedPromises lists what an exploration checks by default: the promises of the lock.
func checkedPromises(subject locks.Subject) string { return list(judge.Promises(subject)) }

// noOrphanMeans says what was checked for a lock that cannot wait.
const noOrphanMeans = "no-orphan means: " + judge.CrashHalf

const limits = "This result is valid within these bounds only, and no failover of Redis was tried. " +
	"simulations/docs/explorer.md explains steps, expiries and faults, and how long leases, waits and work take."

// interrupted is the exit status after Ctrl-C.
const interrupted exitStatus = 130

// interruptible returns a context that ends at Ctrl-C or SIGTERM, and with it a process that judges a lock.
func interruptible() (context.Context, context.CancelFunc) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

// untilInterrupted returns a function that shows the progress of an exploration in a terminal, and returns
// false after Ctrl-C. A second Ctrl-C kills the program, in case a call to the lock does not return.
func (l *Lab) untilInterrupted(start time.Time) func(verdict.Report) bool {
	ctx, stop := interruptible()
	context.AfterFunc(ctx, stop)
	return func(soFar verdict.Report) bool {
		if l.Progress != nil && time.Since(start) > time.Second {
			rate := float64(soFar.States) / time.Since(start).Seconds()
			l.showProgress(i18n.Sprintf("%s schedules, %s states, %s states/s",
				drawing.Thousands(soFar.Schedules), drawing.Thousands(soFar.States), drawing.Thousands(int(rate))))
		}
		return ctx.Err() == nil
	}
}

package lab

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// shop prints the lesson about using a lock: args are a handler and a situation, for one cell of the table instead, and
// "change" or "more" for one part only.
func (l *Lab) shop(args arguments) error {
	if args.handler+args.situation == "" {
		return l.printLesson("simulations/shop", "README.md", args.show)
	}
	h, s, err := findCell(args.handler, args.situation)
	if err != nil {
		return err
	}
	result, err := shopcheck.Explore(l.T, h, s)
	if err != nil {
		return err
	}
	explanation := i18n.Text("The simplest run that damages the data:")
	if result.Failure == "" {
		explanation = i18n.Sprintf("The data is correct in all %s runs. Here is one of them:", drawing.Thousands(result.Runs))
	}
	file, function, _ := strings.Cut(h.Source, ":")
	return l.print(markdown.Fence("text", cellHeading(h, s, result)) +
		"\n" + explanation + "\n\n" + markdown.Fence("text", shopcheck.Timeline(result)) +
		remarks(s, result) +
		"\n" + i18n.Sprintf("Tried: two buyers, %s.", s.BoundsFor(h)) +
		"\n\n" + i18n.Sprintf("The handler is %s in %s.", function, l.path(file)) + "\n")
}

// remarks explains a run that lacks the pause or the fault of its situation, or whose timeline does not say enough.
func remarks(s shopcheck.Situation, r appcheck.Result) (text string) {
	undisturbed := s.Bounds.Expiries+s.Bounds.Faults > 0 && !schedule.Disturbed(r.Schedule)
	has := func(kind trace.Kind) bool {
		return slices.ContainsFunc(r.Trace, func(e trace.Event) bool { return e.Kind == kind })
	}
	switch {
	case undisturbed && r.Failure != "":
		text += "\n" + i18n.Text("This handler damages the data even without a pause or fault.") + "\n"
	case undisturbed:
		text += "\n" + i18n.Text("This handler keeps nothing in Redis that the pause or fault could affect.") + "\n"
	case has(trace.Resent):
		text += "\n" + i18n.Text("If a pause outlasts go-redis's read timeout, go-redis sends the command again.") + "\n"
	case has(trace.Delayed):
		text += "\n" + i18n.Text("The connection breaks, so the handler gets an error. The database completes the write later.") + "\n"
	case s.Requests[0].Works > 0:
		text += "\n" + i18n.Text("No expiry is injected here: the work itself takes longer than a lease.") + "\n"
	}
	return text
}

func findCell(handler, situation string) (shopcheck.Handler, shopcheck.Situation, error) {
	h, err := shopcheck.FindHandler(handler)
	if err != nil {
		return h, shopcheck.Situation{}, err
	}
	s, err := shopcheck.FindSituation(situation)
	return h, s, err
}

// shopRun is the timeline of a cell: args are the handler and the situation, for a run that damages the data, or also
// a schedule, for one that does not.
func (l *Lab) shopRun(args []string) (string, error) {
	h, s, err := findCell(args[0], args[1])
	if err != nil {
		return "", err
	}
	if err := l.checkStage(h.Name); err != nil { // a changed lock need not damage the data, but the text describes its replies
		return "", err
	}
	result, err := shopcheck.Explore(l.T, h, s)
	if err != nil {
		return "", err
	}
	want := verdict.Broken
	if len(args) > 2 {
		want = verdict.Holds
	}
	if shopcheck.Report(result, nil).Verdict != want {
		run := cellHeading(h, s, result) + "\n" + shopcheck.Timeline(result)
		return "", unexpectedRun{run: run, want: string(want), folders: []string{"simulations/shop"}}
	}
	if want == verdict.Holds {
		result, err = shopcheck.Replay(l.T, h, s, args[2])
	}
	return markdown.Fence("text", shopcheck.Timeline(result)), err
}

func cellHeading(h shopcheck.Handler, s shopcheck.Situation, r appcheck.Result) string {
	return verdictColumn(shopcheck.Report(r, nil).Verdict) + i18n.Sprintf("%s, %s", i18n.Lookup(h.Title), i18n.Lookup(s.Title)) + "\n"
}

// shopTable says which handler keeps the data right in which situation. Its heading has only the names of the situations,
// so that it fits a terminal.
func (l *Lab) shopTable([]string) (string, error) {
	situations := shopcheck.Situations()
	text := "| HANDLER \\ CASE |"
	for _, s := range situations {
		text += fmt.Sprintf(" `%s` |", s.Name)
	}
	text += "\n|---|" + strings.Repeat("---|", len(situations)) + "\n"
	for _, h := range shopcheck.Handlers() {
		text += fmt.Sprintf("| %s (`%s`) |", i18n.Lookup(h.Title), h.Name)
		for _, s := range situations {
			_, mark, err := shopcheck.ExploreCell(l.T, h, s)
			if err != nil {
				return "", fmt.Errorf("%s: %w", commands.Make("shop", h.Name, s.Name), err)
			}
			text += fmt.Sprintf(" %s |", mark)
		}
		text += "\n"
	}
	return text, nil
}

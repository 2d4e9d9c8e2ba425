package lab

import (
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// stepsText has the results of the steps that the user has asked for, and says how to see the others.
func stepsText(lock userlock.Lock, c userlock.Conclusion, show detail) (text string) {
	if show.steps {
		if c.Races != nil {
			text = "\n" + raceTable(lock, c) + "\n"
		}
		text += explorations(c) + sequencesText(c)
	}
	notKept := ""
	switch {
	case c.Rules == nil:
	case slices.ContainsFunc(c.Races, func(f userlock.Finding) bool { return f.Verdict == verdict.NotJudged }):
		// Most rules are not judged either.
	case show.steps || show.rules:
		text += "\n" + rulesText(c.Rules, show.rules)
	case c.Verdict == verdict.Holds:
		notKept = rulesNotKept(c.Rules)
	}
	if !show.steps {
		text += paragraph(moreResults(c))
	}
	return text + notKept
}

// moreResults refers to the tables. The verdict holds must not suggest that the lock holds in every race.
func moreResults(c userlock.Conclusion) string {
	unpromised := map[string]bool{}
	for _, f := range slices.Concat(c.Races, c.ServerRaces) {
		if !c.Counts(f) {
			unpromised[f.Race] = true
		}
	}
	if c.Verdict != verdict.Holds || len(unpromised) == 0 {
		return i18n.Text("SHOW=all shows the result of each race and rule.")
	}
	return i18n.Sprintf("The lock keeps the promises that were tested. They do not cover %d of the races, where it gives no protection. SHOW=all shows each race and rule.", len(unpromised))
}

// sequencesText has the result of the sequences of calls.
func sequencesText(c userlock.Conclusion) string {
	lines := ""
	for _, f := range c.Sequences {
		switch f.Verdict {
		case verdict.Broken:
			lines += verdictColumn(f.Verdict) + string(f.Invariant) + "\n"
		case verdict.Holds, verdict.Stopped:
			lines += verdictColumn(f.Verdict) + i18n.Sprintf("%s sequences, of up to %d steps", drawing.Thousands(f.Schedules), f.Length) + "\n"
		default:
			lines += resultWord(f) + "\n"
		}
	}
	if lines == "" {
		return ""
	}
	return paragraph(i18n.Text("Sequences of calls:")) + "\n" + markdown.Fence("text", lines)
}

// explorations says which promises hold in every interleaving.
func explorations(c userlock.Conclusion) (text string) {
	bounds, lines := "", ""
	for i, f := range c.Explorations {
		if bounds != f.Bounds.String() {
			bounds = f.Bounds.String()
			text += paragraph(i18n.Sprintf("%s:", f.Bounds.Heading())) + "\n"
		}
		checked, count := promiseNames(f, f.Checked...), countSchedules(f.Schedules)
		switch f.Verdict {
		case verdict.Broken:
			line := i18n.Sprintf("BROKEN  %s, after %s", promiseNames(f, f.Invariant), count)
			if f.Schedules == 0 { // the checks before the exploration have found it
				line = verdictColumn(f.Verdict) + promiseNames(f, f.Invariant)
			}
			lines += line + "\n"
		case verdict.Holds:
			line := i18n.Sprintf("holds   %s, %s", checked, count) + "\n"
			if drawing.Width(line) > markdown.Width-2 {
				line = verdictColumn(f.Verdict) + checked + "\n        " + count + "\n"
			}
			lines += line
		default:
			lines += drawing.Pad(7, resultWord(f)) + " " + checked + "\n"
		}
		if i+1 == len(c.Explorations) || c.Explorations[i+1].Bounds.String() != bounds {
			text, lines = text+markdown.Fence("text", lines), ""
		}
	}
	return text
}

// promiseNames lists promises as an exploration has checked them.
func promiseNames(f userlock.Finding, promises ...judge.Invariant) string {
	names := judge.Names(promises, f.Bounds.OnlyCrashes)
	for i, promise := range promises {
		if slices.Contains(f.Bounds.ExcuseDelays, promise) {
			names[i] = i18n.Sprintf("%s (apart from delays)", promise)
		}
	}
	return strings.Join(names, ", ")
}

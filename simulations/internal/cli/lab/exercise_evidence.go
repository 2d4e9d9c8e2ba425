package lab

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// outcome shows the run that decides, or says why there is none.
func outcome(e workshop.Exercise, j findings.Judged, colours markdown.Colours) []part {
	switch {
	case j.Compiler != "":
		return []part{beginning(evidence, 2, foldLines(markdown.Width-2, j.Compiler))}
	case j.Cause == cause.MissingMethod: // the advice says all
		return nil
	case j.Reason != "":
		return []part{noResult(j.Reason)}
	case j.Crash == "":
		return kindOf(e).run(e, j, colours)
	}
	sentence, fatal := j.CrashParts()
	parts := []part{beginning(evidence, 3, paragraphs(sentence))}
	if rule := j.Last().Rule; rule != "" {
		parts = append(parts, optional(evidence, paragraphs(i18n.Sprintf("The rule that was checked: %s", rule))))
	}
	if j.Last().Cause == cause.Leak {
		parts = append(parts, transcript(j.Last().Transcript))
	}
	return append(parts, beginning(evidence, 1, quoted(fatal)))
}

func noResult(reason string) part {
	return beginning(evidence, 3, paragraphs(i18n.Sprintf("The check produced no result: %s.", reason)))
}

// printed shows what the reader's code has printed.
func printed(kind exerciseKind, j findings.Judged) part {
	if strings.TrimSpace(j.Printed) == "" {
		return fixed("")
	}
	lines := slices.Collect(strings.Lines(j.Printed))
	if len(lines) > printedLines {
		lines = append(lines[:printedLines], "…\n")
	}
	return beginning(evidence, 2, paragraphs(i18n.Lookup(kind.printed))+quoted(strings.Join(lines, "")))
}

const printedLines = 10

// violation shows the run of a lock, and the rule or the promise that it breaks.
func violation(_ workshop.Exercise, j findings.Judged, colours markdown.Colours) []part {
	f := j.Last()
	switch {
	case f.Rule != "":
		parts := []part{beginning(essential, 2, paragraphs(i18n.Sprintf("The rule: %s", f.Rule))), lockRun(f, colours), transcript(f.Transcript)}
		if f.Asked != "" {
			parts = append(parts, optional(background, paragraphs(i18n.Sprintf("The check is in simulations/%s.", f.Asked))))
		}
		return parts
	case f.Invariant.Meaning() != "":
		meaning := f.Invariant.Meaning()
		if f.Run != nil {
			meaning = f.Invariant.MeaningIn(f.Run.Trace)
		}
		return []part{lockRun(f, colours), optional(helpful, paragraphs(i18n.Sprintf("%s means: %s", f.Invariant, meaning)))}
	case f.Verdict == verdict.NotJudged && f.Run != nil && f.Run.Lacks != "":
		return []part{fixed(paragraphs(i18n.Sprintf("The simulated Redis does not support %s. Solve the exercise without it.", f.Run.Lacks)))}
	}
	return []part{lockRun(f, colours)}
}

// lockRun shows the timeline of a finding, if it has one, and its sentences.
func lockRun(f findings.Finding, colours markdown.Colours) part {
	if f.Run != nil {
		if shown, sentences := f.Run.Parts(); len(shown) > 0 {
			shown = withoutWrites(shown)
			return timeline(func(lines int) string { return drawing.ShortLanes(shown, lines) }, f.Message+"\n"+sentences, colours)
		}
	}
	return beginning(evidence, 3, quoted(f.Story))
}

// withoutWrites omits the writes to the protected resource, which no exercise on locks is about, unless they are part of
// a conflict.
func withoutWrites(run trace.Trace) (kept trace.Trace) {
	renumbered := make([]int, len(run)+1) // events are counted from 1
	for i, e := range run {
		conflicts := e.Conflict.Kind != "" || slices.ContainsFunc(run[i:], func(later trace.Event) bool { return later.Against == i+1 })
		if e.Kind != trace.Accepted || conflicts {
			e.Against = renumbered[e.Against]
			kept = append(kept, e)
		}
		renumbered[i+1] = len(kept)
	}
	return kept
}

// sales shows the run of a situation, or says why there is none.
func sales(e workshop.Exercise, j findings.Judged, colours markdown.Colours) []part {
	f := j.Last()
	if f.Reason != "" {
		return []part{noResult(f.Reason)}
	}
	if f.Run == nil {
		return nil
	}
	var decisive func(trace.Event) bool
	short := f.Trace
	if shop, _ := shopcheck.ExerciseIn(e.Folder); shop.Own != nil {
		decisive = shop.Own.Decisive
	} else if f.Cause == cause.PausedWrite && j.Advice != "" { // the advice refers to these steps
		decisive = shopcheck.SellsTwice(f.Trace)
		for len(short) > 1 && !decisive(short[len(short)-1]) { // the final Unlock would take the row of one of them
			short = short[:len(short)-1]
		}
	}
	draw := func(lines int) string {
		if whole := drawing.Rows(f.Trace, shopcheck.Columns); height(whole) <= lines {
			return whole
		}
		return drawing.ShortRows(short, shopcheck.Columns, lines, decisive)
	}
	return []part{timeline(draw, f.Run.Violation.Text, colours)}
}

// timeline is a drawing with the sentences below it. These can quote a long error, and then get a third of the lines.
func timeline(draw func(lines int) string, sentences string, colours markdown.Colours) part {
	below := beginning(evidence, 2, quoted(strings.TrimSpace(sentences)))
	return part{evidence, func(lines int) string {
		text := below.text(max(lines/3, lines-height(draw(allLines))))
		return codeLines(draw(lines-height(text)), colours) + text
	}}
}

// transcript shows the commands of a broken rule. It loses the earliest first, because the rule breaks at the end.
func transcript(text string) part {
	if text == "" {
		return fixed("")
	}
	title, commands := paragraphs(i18n.Text("The last commands, replies and results:")), slices.Collect(strings.Lines(text))
	return part{evidence, func(lines int) string {
		for i := range commands {
			form := title + codeLines(foldTranscript(strings.Join(commands[i:], "")), false)
			if height(form) <= lines {
				return form
			}
		}
		return beginning(evidence, 3, title+quoted(commands[len(commands)-1])).text(lines)
	}}
}

// foldTranscript continues long lines below their command, because their end has the reply.
func foldTranscript(transcript string) (text string) {
	const indent = len("    0s A    ")
	for line := range strings.Lines(transcript) {
		if drawing.Width(line) <= markdown.Width-2 {
			text += line
			continue
		}
		folded := strings.TrimSuffix(drawing.Fill(markdown.Width-4-indent, line[indent:]), "\n")
		text += line[:indent] + strings.ReplaceAll(folded, "\n", "\n"+strings.Repeat(" ", indent+2)) + "\n"
	}
	return text
}

package locktest

import (
	"strings"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// go test indents a subtest's output further, and it starts each message with a
// file name and a line number. These widths leave room for that.
const (
	subtestColumns   = logColumns - 4
	firstLineColumns = markdown.Width - len("    lock_test.go:10: ")
)

// summary explains the verdict in the same words as make judge.
func summary(c conclusion.Conclusion) (text string) {
	advice := conclusion.SentenceList{Heading: i18n.Text("Advice:"), Sentences: c.GuidanceInMarkdown()}
	for _, list := range append(c.Scope(), advice) {
		if len(list.Sentences) > 0 {
			text += "\n" + list.Heading
		}
		for _, sentence := range list.Sentences {
			text += "\n" + listItem(sentence)
		}
	}
	return text
}

// listItem formats a sentence as a list item that fits go test's log. A code
// block below the sentence keeps its lines.
func listItem(item string) string {
	const fence = "\n\n```"
	sentence, block, hasBlock := strings.Cut(item, fence)
	text := fill(logColumns, "- "+sentence)
	if hasBlock {
		text += strings.TrimSuffix(markdown.Render(fence+block, false), "\n")
	}
	return text
}

// notJudged returns the message for a lock or a race without a verdict.
func notJudged(reason string) string {
	return fill(firstLineColumns, i18n.Sprintf("not judged: %s", reason))
}

// fill wraps a paragraph. Commands in backticks and paths stay on one line.
func fill(columns int, paragraph string) string {
	lines := drawing.Fill(columns, printable.ProtectPaths(printable.ProtectCode(paragraph)))
	return printable.Unprotect(strings.TrimSuffix(lines, "\n"))
}

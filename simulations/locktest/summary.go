package locktest

import (
	"regexp"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
)

// summary explains the verdict in the same words as make judge.
func summary(c userlock.Conclusion) (text string) {
	advice := userlock.SentenceList{Heading: i18n.Text("Advice:"), Sentences: c.GuidanceInMarkdown()}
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

var inlineCode = regexp.MustCompile("`[^`]+`")

// listItem wraps a sentence in Markdown for go test's log, which is narrower
// than markdown.Render's output. Inline code stays on one line, so that a
// command can be copied. A code block below the sentence keeps its lines.
func listItem(item string) string {
	const noBreakSpace = "\x1f" // wrap would break a line at U+00A0
	sentence, block, _ := strings.Cut(item, "\n")
	sentence = inlineCode.ReplaceAllStringFunc(sentence, func(code string) string {
		return strings.ReplaceAll(strings.Trim(code, "`"), " ", noBreakSpace)
	})
	lines := strings.ReplaceAll(wrap("- "+sentence), noBreakSpace, " ")
	return strings.TrimSuffix(lines+"\n"+markdown.Render(block, false), "\n")
}

package peers

import (
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/translate"
)

// note is a paragraph about some libraries, races or features, or about a mark in a table.
type note struct{ about, text string }

// describe returns paragraphs that fit into a terminal.
func describe(notes []note) (text string) {
	for _, n := range notes {
		text += fill("  ", subject(n.about)+translate.Text(": ")+translate.Text(n.text))
	}
	return text
}

// subject translates what a note is about. In "redislock tuned, redsync (resent)", it translates each lock.
func subject(about string) string {
	locks, races, hasRaces := strings.Cut(about, " (")
	if !hasRaces || !translate.Chinese() {
		return translate.Text(about)
	}
	names := strings.Split(locks, ", ")
	for i, name := range names {
		names[i] = translate.Text(name)
	}
	return strings.Join(names, "、") + "（" + strings.NewReplacer(", ", "、", ")", "）").Replace(races)
}

// fill breaks a paragraph into lines, and indents all but the first one.
func fill(indent, paragraph string) string {
	lines := strings.TrimSuffix(drawing.Fill(80-len(indent), paragraph), "\n")
	return strings.ReplaceAll(lines, "\n", "\n"+indent) + "\n"
}

package peers

import (
	"fmt"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
)

// note is a paragraph about a feature, or about a mark in a table. Its texts are translated when they are printed.
type note struct{ about, text string }

// finding explains the verdicts of some locks in some races. Their names are separated by ", ".
type finding struct{ locks, races, text string }

// notesOf returns findings as notes, for the current language of the output.
func notesOf(findings []finding) (notes []note) {
	for _, f := range findings {
		notes = append(notes, note{subject(f.locks, f.races), f.text})
	}
	return notes
}

// describe returns paragraphs that fit into a terminal.
func describe(notes []note) (text string) {
	for _, n := range notes {
		text += fill("  ", i18n.Sprintf("%s: %s", i18n.Lookup(n.about), i18n.Lookup(n.text)))
	}
	return text
}

// subject names locks and races in the language of the output: "redislock tuned, redsync (resent)".
func subject(locks, races string) string {
	names, comma := strings.Split(locks, ", "), i18n.TextIn("names", ", ")
	for i, name := range names {
		names[i] = i18n.Lookup(name)
	}
	return fmt.Sprintf(i18n.TextIn("locks and races", "%s (%s)"), strings.Join(names, comma), strings.Join(strings.Split(races, ", "), comma))
}

// fill breaks a paragraph into lines, and indents all but the first one.
func fill(indent, paragraph string) string {
	lines := strings.TrimSuffix(drawing.Fill(80-len(indent), paragraph), "\n")
	return strings.ReplaceAll(lines, "\n", "\n"+indent) + "\n"
}

package peers

import (
	"fmt"
	"strings"

	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// page is the document with the results, in simulations/docs.
const page = "other-libraries"

// block is a part of the page that follows from the source code, without a run.
type block struct {
	name  string
	write func() string
}

func blocks() []block {
	all := []block{{"libraries", func() string { return libraryTable(true).Markdown() }}}
	for _, g := range groups() {
		all = append(all,
			block{g.name + "-limitations", func() string { return limitationTable(g.columns).Markdown() }},
			block{g.name + "-reasons", func() string { return noteTable(g.findings).Markdown() }},
			block{g.name + "-features", func() string { return g.features.ofLibraries().table().Markdown() + "\n" + noteList(g.features.notes) }})
	}
	return all
}

// marks are the verdicts as the page shows them.
var marks = map[string]string{string(verdict.Holds): "✅", string(verdict.Broken): "❌", notOffered: "–"}

func withMarks(table Table) Table {
	for _, row := range table.Rows {
		for i, cell := range row {
			if mark, found := marks[cell]; found {
				row[i] = mark
			}
		}
	}
	return table
}

func limitationTable(columns []column) Table {
	table := Table{Names: []string{"race", "lock", "reason"}}
	for _, l := range limitationsOf(columns) {
		table.Rows = append(table.Rows, []string{listed(l.races), listed(l.columns), fmt.Sprintf("[%s](%s)", translate.Text(l.reason), l.source)})
	}
	return table
}

// listed returns names, which spaces separate, as a list.
func listed(names string) string { return "`" + strings.ReplaceAll(names, " ", "`, `") + "`" }

func noteTable(notes []note) Table {
	table := Table{Names: []string{"lock and race", "reason"}}
	for _, n := range notes {
		table.Rows = append(table.Rows, []string{literal(translate.Text(n.about)), literal(translate.Text(n.text))})
	}
	return table
}

func noteList(notes []note) (text string) {
	for _, n := range notes {
		text += "- *" + translate.Text(n.about) + "*" + translate.Text(": ") + literal(translate.Text(n.text)) + "\n"
	}
	return text
}

// literal escapes the stars in the names of locks.
func literal(text string) string { return strings.ReplaceAll(text, "*", `\*`) }

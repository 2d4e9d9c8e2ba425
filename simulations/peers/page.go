package peers

import (
	"fmt"

	"redislocklab/simulations/internal/i18n"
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
			block{g.name + "-reasons", func() string { return findingList(g.findings) }},
			block{g.name + "-limitations", func() string { return limitationList(g.columns) }})
	}
	return all
}

// marks are the verdicts as the page shows them.
var marks = map[string]string{string(verdict.Holds): "✅", string(verdict.Broken): "❌", cannotRun: "–"}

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

func limitationList(columns []column) (text string) {
	for _, l := range limitationsOf(columns) {
		link := fmt.Sprintf("[%s](%s)", i18n.Lookup(l.reason), l.source)
		text += "- " + i18n.Sprintf("%s: %s.", subject(l.locks, l.races), link) + "\n"
	}
	return text
}

func findingList(findings []finding) (text string) {
	for _, f := range findings {
		text += "- " + i18n.Sprintf("%s: %s", "**"+subject(f.locks, f.races)+"**", i18n.Lookup(f.text)) + "\n"
	}
	return text
}

package peers

import (
	"fmt"

	"redislocklab/simulations/internal/i18n"
)

// page is the document with the results, in simulations/docs.
const page = "measurements"

// block is a part of the page that follows from the source code, without a run. The tables of verdicts are no
// such blocks: make docs generates them from the file that saveVerdicts writes.
type block struct {
	name  string
	write func() string
}

func blocks() []block {
	all := []block{{"libraries", func() string { return libraryTable(true).Markdown() }}}
	for _, g := range groups() {
		all = append(all, block{g.name + "-limitations", func() string { return limitationList(g.columns) }})
	}
	return all
}

func limitationList(columns []column) (text string) {
	for _, l := range limitationsOf(columns) {
		link := fmt.Sprintf("[%s](%s)", i18n.Lookup(l.reason), l.source)
		text += "- " + i18n.Sprintf("%s: %s.", subject(l.locks, l.races), link) + "\n"
	}
	return text
}

package bench

import (
	"os"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/peers"
)

// save writes the figures and the chart into simulations/docs, in English and in Chinese.
func (r results) save() error {
	for block, write := range r.blocks() {
		if err := peers.Save("measurements", block, write); err != nil {
			return err
		}
	}
	defer i18n.Use(i18n.Language())
	for language, file := range map[string]string{"en": "costs.svg", "zh": "costs.zh-CN.svg"} {
		i18n.Use(language)
		if err := os.WriteFile("../docs/"+file, []byte(r.chart()), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// blocks returns the functions that write the blocks of the page, by name. The page has only the figures that its
// conclusions need; make bench prints all of them.
func (r results) blocks() map[string]func() string {
	return map[string]func() string{
		"machine": r.machineList,
		"alone":   withColumns(r.aloneTable(), i18n.Mark("lock"), "µs", i18n.Mark("commands")).Markdown,
	}
}

// withColumns returns a table for a document that has only the named columns.
func withColumns(table peers.Table, names ...string) peers.Table {
	narrow := peers.Table{Names: names, Figures: table.Figures}
	for _, row := range table.Rows {
		if len(row) == 0 {
			continue
		}
		var cells []string
		for _, name := range names {
			cells = append(cells, row[slices.Index(table.Names, name)])
		}
		narrow.Rows = append(narrow.Rows, cells)
	}
	return narrow
}

// machineList returns the machine and the versions as a list in Markdown.
func (r results) machineList() string {
	return "- " + strings.Join(machine(r.redis), "\n- ") + "\n"
}

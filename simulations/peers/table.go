package peers

import (
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// Table is a table for a terminal, as String returns it, and for a document. Both translate the cells that are messages.
// In a heading or a cell, "|" begins a new line in a terminal, and is a space in a document.
type Table struct {
	Names    []string   // of all columns, for a document
	Headings []string   // of all columns but the first one, for a terminal
	Rows     [][]string // the first cell is the name of the row; a row without cells separates groups in a terminal
	Figures  bool       // aligns the columns on the right
}

// String returns the table for a terminal. Figures stand closer together if the table would be too wide otherwise.
func (t Table) String() string {
	const terminal = 80
	text := t.withGap(" ")
	for line := range strings.SplitSeq(text, "\n") {
		if drawing.Width(line) > terminal {
			return t.withGap("")
		}
	}
	return text
}

// withGap returns the table with the gap after each figure.
func (t Table) withGap(gap string) (text string) {
	lines := linesOf(append([]string{""}, t.Headings...))
	widths := make([]int, len(t.Headings)+1)
	for _, row := range t.Rows {
		lines = append(lines, linesOf(row)...)
	}
	for _, line := range lines {
		for i, cell := range line {
			widths[i] = max(widths[i], drawing.Width(cell))
		}
	}
	for n, line := range lines {
		row := ""
		for i, cell := range line {
			if t.Figures && i > 0 {
				row += strings.Repeat(" ", widths[i]-drawing.Width(cell)+1) + cell + gap
			} else {
				row += drawing.Pad(widths[i]+1, cell)
			}
		}
		row = strings.TrimRight(row, " ")
		if row != "" || n > 0 { // a table may have no headings
			text += row + "\n"
		}
	}
	return text
}

// linesOf returns the lines of a row in a terminal.
func linesOf(row []string) [][]string {
	lines := [][]string{make([]string, len(row))}
	for i, cell := range row {
		for n, part := range strings.Split(i18n.Lookup(cell), "|") {
			if n == len(lines) {
				lines = append(lines, make([]string, len(row)))
			}
			lines[n][i] = part
		}
	}
	return lines
}

// Markdown returns the table for a document.
func (t Table) Markdown() string {
	rule := "|---"
	if t.Figures {
		rule = "|--:"
	}
	text := markdownRow(t.Names) + "|---" + strings.Repeat(rule, len(t.Names)-1) + "|\n"
	for _, row := range t.Rows {
		if len(row) > 0 {
			text += markdownRow(row)
		}
	}
	return text
}

func markdownRow(cells []string) string {
	row := "|"
	for _, cell := range cells {
		row += " " + oneLine(i18n.Lookup(cell)) + " |"
	}
	return row + "\n"
}

func oneLine(cell string) string { return strings.ReplaceAll(cell, "|", " ") }

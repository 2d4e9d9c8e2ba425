package markdown

import (
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/drawing"
)

var cellBorder = regexp.MustCompile(` *\| *`)

// alignColumns returns the rows of a Markdown table for a terminal, with each column as wide as its
// widest cell. If that is too wide for the screen, the cells of the widest column take several lines.
func alignColumns(rows []string) string {
	var table [][]string
	var widths []int
	for _, row := range rows {
		if strings.HasPrefix(row, "|--") {
			continue
		}
		cells := cellBorder.Split(strings.Trim(row, "| "), -1)
		for i, cell := range cells {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			widths[i] = max(widths[i], drawing.Width(cell))
		}
		table = append(table, cells)
	}
	if tooWide := tableWidth(widths) - Width; tooWide > 0 {
		widest := slices.Index(widths, slices.Max(widths))
		widths[widest] = max(widths[widest]-tooWide, 10)
		table = foldColumn(table, widest, widths[widest])
	}
	var text strings.Builder
	for _, cells := range table {
		line := ""
		for i, cell := range cells {
			line += "  " + drawing.Pad(widths[i], cell)
		}
		text.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return text.String()
}

func tableWidth(widths []int) (width int) {
	for _, columns := range widths {
		width += len("  ") + columns
	}
	return width
}

// foldColumn breaks the cells of the nth column, and adds a row for each further line.
func foldColumn(table [][]string, nth, width int) (folded [][]string) {
	for _, cells := range table {
		if nth >= len(cells) {
			folded = append(folded, cells)
			continue
		}
		lines := strings.Split(strings.TrimSpace(drawing.Fill(width, cells[nth])), "\n")
		cells[nth] = lines[0]
		folded = append(folded, cells)
		for _, line := range lines[1:] {
			further := make([]string, nth+1)
			further[nth] = line
			folded = append(folded, further)
		}
	}
	return folded
}

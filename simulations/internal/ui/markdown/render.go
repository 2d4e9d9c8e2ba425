// Package markdown shows Markdown in a terminal: Render. It knows the subset that the lab's documents
// use. Start with this file, which also aligns tables and breaks long lines of code; colours.go
// decides about colours.
package markdown

import (
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/drawing"
)

// Width is the number of columns of the screen that everything fits into.
const Width = 80

var (
	link         = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	emphasis     = regexp.MustCompile(`\*{1,2}([^*\s][^*]*)\*{1,2}`)
	languageLink = regexp.MustCompile(`^\[(English|中文)\]\(.*\)$`) // to the same page in another language
	comment      = regexp.MustCompile(`^<!--.*-->$`)
	numberedItem = regexp.MustCompile(`^\d\. `)
	emptyLines   = regexp.MustCompile(`\n{3,}`)
)

// Fence returns text as a code block.
func Fence(language, text string) string { return "```" + language + "\n" + text + "```\n" }

// Render returns a Markdown document as it is shown in a terminal: without fences, comments and links,
// with code indented by two spaces and paragraphs wrapped.
func Render(markdown string, c Colours) string {
	var out strings.Builder
	fence := "" // the line that began the current code block
	paragraph := ""
	var rows []string // of the current table
	flush := func() {
		out.WriteString(Wrap(paragraph))
		out.WriteString(c.Verdicts(alignColumns(rows)))
		paragraph, rows = "", nil
	}
	for line := range strings.Lines(markdown) {
		line = strings.TrimRight(line, "\n")
		endsParagraph := line == "" || strings.ContainsAny(line[:1], "<#-") || numberedItem.MatchString(line) || strings.HasPrefix(line, "```")
		if fence == "" && endsParagraph {
			flush()
		}
		switch {
		case comment.MatchString(line), languageLink.MatchString(line):
			continue
		case strings.HasPrefix(line, "```"):
			if fence == "" {
				fence = line
			} else {
				fence = ""
			}
			continue
		case line == "":
		case fence != "":
			line = "  " + c.code(expandTabs(line), fence)
		case strings.HasPrefix(line, "|"):
			rows = append(rows, plainText(line))
			continue
		case strings.HasPrefix(line, "#"):
			line = c.with(bold, strings.TrimLeft(line, "# "))
		default:
			paragraph += plainText(line) + " "
			continue
		}
		out.WriteString(line + "\n")
	}
	flush()
	return printable.Unprotect(emptyLines.ReplaceAllString(out.String(), "\n\n"))
}

// plainText removes links, emphasis and code marks from a line.
func plainText(line string) string {
	line = printable.ProtectCode(line)
	return emphasis.ReplaceAllString(link.ReplaceAllString(line, "$1"), "$1")
}

// Wrap breaks a paragraph into lines; those of a list item are indented below its text.
func Wrap(paragraph string) string { return drawing.Fill(Width-2, paragraph) }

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

// Diff returns a diff as a code block whose lines fit the screen. Each line begins with a mark and a space.
func Diff(diff string) string {
	folded := ""
	for line := range strings.Lines(diff) {
		folded += foldLine(expandTabs(line), 2)
	}
	return Fence("diff", folded)
}

// FoldCode breaks the long lines in the code blocks of a Markdown text.
func FoldCode(markdown string) (folded string) {
	code := false
	for line := range strings.Lines(markdown) {
		if strings.HasPrefix(line, "```") {
			code = !code
		} else if code {
			line = foldLine(expandTabs(line), 0)
		}
		folded += line
	}
	return folded
}

func expandTabs(line string) string { return strings.ReplaceAll(line, "\t", "  ") }

// foldLine breaks a line of code that is too long for the screen. The mark of a diff takes its first n
// bytes and is repeated on each new line.
func foldLine(line string, n int) string {
	const width = Width - 4
	// Render indents code by two columns. The length includes the line feed.
	if fitsAsDiff := n > 0 && len(line) <= Width-1; fitsAsDiff || len(line) <= width {
		return line
	}
	indent := len(line[n:]) - len(strings.TrimLeft(line[n:], " "))
	at := strings.LastIndex(line[:width], ", ") + 1 // Go inserts no semicolon after a comma
	if at <= n+indent+4 {
		at = strings.LastIndex(line[:width], " ")
	}
	if at <= n+indent+4 { // the line begins with one long word
		return line
	}
	rest := line[:n] + strings.Repeat(" ", indent+4) + line[at+1:]
	return strings.TrimRight(line[:at], " ") + "\n" + foldLine(rest, n)
}

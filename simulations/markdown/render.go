// Package markdown shows Markdown in a terminal: Render. It knows the subset that the lab's documents
// use. Start with this file; table.go aligns tables, fold.go breaks long lines of code, and colours.go
// decides about colours.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package markdown

import (
	"regexp"
	"strings"

	"redislocklab/simulations/drawing"
)

// Width is the number of columns of the screen that everything fits into.
const Width = 80

var (
	link         = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	emphasis     = regexp.MustCompile(`\*{1,2}([^*\s][^*]*)\*{1,2}`)
	inlineCode   = regexp.MustCompile("`[^`]+`")
	languageLink = regexp.MustCompile(`^\[(English|中文)\]\(.*\)$`) // to the same page in another language
	comment      = regexp.MustCompile(`^<!--.*-->$`)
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
		if fence == "" && (line == "" || strings.ContainsAny(line[:1], "<#-") || strings.HasPrefix(line, "```")) {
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
	return strings.ReplaceAll(emptyLines.ReplaceAllString(out.String(), "\n\n"), noBreakSpace, " ")
}

// plainText removes links, emphasis and code marks from a line.
func plainText(line string) string {
	line = inlineCode.ReplaceAllStringFunc(line, func(code string) string {
		return strings.ReplaceAll(strings.Trim(code, "`"), " ", noBreakSpace)
	})
	return emphasis.ReplaceAllString(link.ReplaceAllString(line, "$1"), "$1")
}

// noBreakSpace stands for the spaces in inline code: a command stays on one line, to be copied.
const noBreakSpace = "\x1f"

// Wrap breaks a paragraph into lines; those of a list item are indented below its text.
func Wrap(paragraph string) string { return drawing.Fill(Width-2, paragraph) }

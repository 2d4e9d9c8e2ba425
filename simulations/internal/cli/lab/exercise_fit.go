package lab

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

const (
	resultLines = 22      // leave two lines of a terminal of 80x24: for the error of make, and for the prompt
	allLines    = 1 << 20 // no limit
)

// part is a piece of a result, which may have a shorter form.
type part struct {
	rank rank
	text func(lines int) string // for a terminal: the longest form within these lines, or else the shortest
}

// rank is the order in which parts get the lines that are left when each has its shortest form.
type rank int

const (
	essential rank = iota
	evidence
	helpful
	background
)

// fit joins the parts in at most that many lines, with empty lines between them as far as there is room. It reports
// whether the essential parts and the evidence are complete.
func fit(parts []part, lines int) (text string, complete bool) {
	texts, spare := make([]string, len(parts)), lines-1 // one empty line is certain
	for i, p := range parts {
		texts[i] = p.text(0)
		spare -= height(texts[i])
	}
	complete = true
	for r := essential; r <= background; r++ {
		for i, p := range parts {
			if p.rank == r {
				room := height(texts[i]) + spare
				texts[i] = p.text(room)
				spare = room - height(texts[i])
				if r <= evidence && texts[i] != p.text(allLines) {
					complete = false
				}
			}
		}
	}
	texts = slices.DeleteFunc(texts, func(text string) bool { return text == "" })
	for i := len(texts) - 1; i > 0 && spare >= 0; i-- {
		texts[i] = "\n" + texts[i]
		spare--
	}
	return strings.Join(texts, ""), complete
}

func height(text string) int { return strings.Count(text, "\n") }

// fixed is a part that is always complete.
func fixed(text string) part { return part{essential, func(int) string { return text }} }

// optional is a part that is complete or absent.
func optional(r rank, text string) part { return either(r, text, "") }

// either is a part with two forms.
func either(r rank, long, short string) part {
	return part{r, func(lines int) string {
		if height(long) <= lines {
			return long
		}
		return short
	}}
}

// beginning is a part that loses its end, but keeps at least that many lines. The text must have no colours.
func beginning(r rank, least int, text string) part {
	return part{r, func(lines int) string {
		lines = max(lines, least)
		if height(text) <= lines {
			return text
		}
		kept := strings.Join(slices.Collect(strings.Lines(text))[:lines], "")
		return strings.TrimRight(kept, "\n") + " …\n"
	}}
}

// paragraphs renders Markdown that has no code blocks.
func paragraphs(text string) string {
	return foldLines(markdown.Width-2, markdown.Render(strings.TrimSpace(text), false))
}

// codeLines renders text as a code block.
func codeLines(text string, colours markdown.Colours) string {
	if strings.TrimSpace(text) == "" {
		return ""
	}
	return markdown.Render(markdown.Fence("text", foldLines(markdown.Width-2, text)), colours)
}

// quoted indents text that comes from the reader's code, and leaves room for the mark of beginning.
func quoted(text string) (indented string) {
	for line := range strings.Lines(foldLines(markdown.Width-4, text)) {
		indented += "  " + line
	}
	return indented
}

// foldLines breaks the lines that are wider than that, also within a word.
func foldLines(columns int, text string) (folded string) {
	for line := range strings.Lines(strings.ReplaceAll(text, "\t", "  ")) {
		folded += strings.Join(drawing.Wrap(strings.TrimRight(line, "\r\n"), "", columns), "\n") + "\n"
	}
	return folded
}

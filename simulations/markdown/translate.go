package markdown

import (
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// Translate returns a generated passage in the language of the output, as Markdown: its tables, lists and text
// blocks, but not its source code.
//
// Deprecated: the lab makes each text in the language of the output, so a passage needs no translation.
func Translate(markdown string) string {
	var out strings.Builder
	fence := "" // the line that began the current code block
	for line := range strings.Lines(markdown) {
		switch {
		case strings.HasPrefix(line, "```") && fence == "":
			fence = strings.TrimSpace(line)
		case strings.HasPrefix(line, "```"):
			fence = ""
		case fence == "```text":
			line = translateVerdicts(translate.Lines(line))
		case fence == "" && strings.HasPrefix(line, "|"):
			cells := strings.Split(line, " | ")
			for i, cell := range cells {
				text := strings.Trim(cell, "| \n")
				cells[i] = strings.Replace(cell, text, translate.Text(text), 1)
			}
			line = strings.Join(cells, " | ")
		case fence == "":
			line = translate.Lines(line)
		}
		out.WriteString(line)
	}
	return out.String()
}

// translateVerdicts translates the English verdicts in a line.
func translateVerdicts(line string) string {
	pattern := verdictPattern(string(verdict.Holds), string(verdict.Broken))
	for at := 0; at < len(line); {
		found := pattern.FindStringSubmatchIndex(line[at:])
		if found == nil {
			break
		}
		start, end := at+max(found[2], found[4]), at+max(found[3], found[5])
		word := line[start:end]
		text, rest := i18n.Lookup(word), line[end:]
		if after, marked := strings.CutPrefix(rest, "*"); marked {
			text, rest = text+"*", after
		}
		if strings.HasPrefix(rest, " ") { // the next column stays where it is
			text += strings.Repeat(" ", len(word)-drawing.Width(i18n.Lookup(word)))
		}
		line, at = line[:start]+text+rest, start+len(text)
	}
	return line
}

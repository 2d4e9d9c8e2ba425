// Package printable makes text from a lock or a program fit for a terminal: it shortens the text, and shows control
// characters as text. The judge applies it to every result, and package drawing to every timeline.
//
// To keep inline code and paths on one line, call ProtectCode before wrapping a paragraph, and Unprotect afterwards.
package printable

import (
	"strconv"
	"strings"
	"unicode"
)

// Line returns the text as one line. Of more than limit characters, it keeps the beginning and the end.
func Line(text string, limit int) string {
	var shown strings.Builder
	for _, r := range text { // a byte that is not UTF-8 becomes U+FFFD, as it does in JSON
		if unicode.IsGraphic(r) {
			shown.WriteRune(r)
		} else {
			shown.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
	}
	return shorten(shown.String(), limit)
}

// longestLine has room for a sentence of the lab with the end of a stack trace.
const longestLine = 800

// Text is Line for a text that keeps its line breaks and tabs.
func Text(text string, limit int) string {
	var lines []string
	for line := range strings.SplitSeq(strings.ReplaceAll(text, "\r\n", "\n"), "\n") {
		cells := strings.Split(line, "\t")
		for i, cell := range cells {
			cells[i] = Line(cell, longestLine)
		}
		lines = append(lines, shorten(strings.Join(cells, "\t"), longestLine))
	}
	return shorten(strings.Join(lines, "\n"), limit)
}

func shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	runes := []rune(text)
	if len(runes) <= limit {
		return text
	}
	head := limit / 2
	return string(runes[:head]) + "…" + string(runes[len(runes)-(limit-head-1):])
}

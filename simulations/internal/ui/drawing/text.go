package drawing

import (
	"fmt"
	"math"
	"regexp"
	"strings"
	"unicode"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
)

// HoldsWord returns the verdict for a lock that passes, in the language of the output.
func HoldsWord() string { return i18n.Text("holds") }

// BrokenWord returns the verdict for a lock that fails, in the language of the output.
func BrokenWord() string { return i18n.Text("BROKEN") }

var listMarker = regexp.MustCompile(`^(-|\d\.) `)

// Fill breaks a paragraph into lines of at most limit columns. The lines of a list item are indented
// below its text.
func Fill(limit int, paragraph string) string {
	indent := strings.Repeat(" ", len(listMarker.FindString(paragraph)))
	text, width := "", 0
	for _, word := range strings.Fields(paragraph) {
		space := " "
		for _, part := range parts(word) {
			n := Width(part)
			switch {
			case text == "":
				text, width = part, n
			case width+len(space)+n > limit:
				text, width = text+"\n"+indent+part, len(indent)+n
			default:
				text, width = text+space+part, width+len(space)+n
			}
			space = ""
		}
	}
	if text == "" {
		return ""
	}
	return text + "\n"
}

// Thousands formats a number with a comma at each thousand.
func Thousands(n int) string {
	if n == math.MaxInt {
		return i18n.Text("more than 9,000,000,000,000,000,000")
	}
	text := fmt.Sprint(n)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// Chinese text has no spaces between words, and each character takes two columns of a terminal.

// Width counts the columns that a text takes.
func Width(text string) (n int) {
	for _, r := range text {
		if wide(r) {
			n += 2
		} else if r != printable.Joiner {
			n++
		}
	}
	return n
}

func wide(r rune) bool {
	isPunctuation := r >= 0x3000 && r <= 0x303f
	isFullWidthForm := r >= 0xff01 && r <= 0xff60
	return unicode.Is(unicode.Han, r) || isPunctuation || isFullWidthForm
}

// parts splits a word where a line may end: not before a closing mark, nor after an opening one.
func parts(word string) (parts []string) {
	start, last := 0, rune(0)
	for i, r := range word {
		besideWide := wide(last) || wide(r)
		heldByMark := strings.ContainsRune("，。、；：？！）》」”", r) || strings.ContainsRune("（《「“", last)
		joined := r == printable.Joiner || last == printable.Joiner
		if i > 0 && besideWide && !heldByMark && !joined {
			parts, start = append(parts, word[start:i]), i
		}
		last = r
	}
	return append(parts, word[start:])
}

// Pad adds spaces to a text until it takes that many columns.
func Pad(columns int, text string) string {
	return text + strings.Repeat(" ", max(0, columns-Width(text)))
}

package drawing

import (
	"fmt"
	"math"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

// Fill breaks a paragraph into lines of at most limit columns. The lines of a list item are indented
// below its text.
func Fill(limit int, paragraph string) string {
	indent := ""
	if strings.HasPrefix(paragraph, "- ") {
		indent = "  "
	}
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

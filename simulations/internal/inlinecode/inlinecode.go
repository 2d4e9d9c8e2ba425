// Package inlinecode keeps Markdown's inline code on one line while a paragraph is wrapped, so that a reader can copy a
// command. Call Protect before wrapping the text, and Restore afterwards.
package inlinecode

import (
	"regexp"
	"strings"
)

var pattern = regexp.MustCompile("`[^`]+`")

// placeholder stands for a space. A real no-break space doesn't work, because strings.Fields treats it as white space.
const placeholder = "\x1f"

// Protect removes the backticks around inline code and hides its spaces.
func Protect(text string) string {
	return pattern.ReplaceAllStringFunc(text, func(code string) string {
		return strings.ReplaceAll(strings.Trim(code, "`"), " ", placeholder)
	})
}

// Restore brings back the spaces that Protect has hidden.
func Restore(text string) string { return strings.ReplaceAll(text, placeholder, " ") }

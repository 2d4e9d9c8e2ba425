package embedded

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/token"
)

// tokens are the random words that a script sees. See token.InText.
type tokens []string

func tokensIn(seen, script string) tokens { return token.InText(seen, script) }

// placeholder stands for the nth token. It has the token's length, which a script may look at.
func (t tokens) placeholder(n int) string {
	return "\x00" + strconv.Itoa(n) + "." + strconv.Itoa(len(t[n])) + "\x00"
}

// hide replaces the tokens in a text by placeholders.
func (t tokens) hide(text string) string {
	for n, token := range t {
		text = strings.ReplaceAll(text, token, t.placeholder(n))
	}
	return text
}

// show replaces the placeholders in a text by the tokens.
func (t tokens) show(text string) string {
	if !strings.Contains(text, "\x00") { // most texts have no placeholder
		return text
	}
	for n, token := range t {
		text = strings.ReplaceAll(text, t.placeholder(n), token)
	}
	return text
}

// order returns the alphabetical order of the tokens, if the script may depend on it: a set sorts its members.
func (t tokens) order(script *scriptInfo) string {
	if !script.usesSets {
		return ""
	}
	sorted, order := slices.Sorted(slices.Values(t)), make([]int, len(t))
	for i, token := range sorted {
		order[i] = slices.Index(t, token)
	}
	return fmt.Sprint(order)
}

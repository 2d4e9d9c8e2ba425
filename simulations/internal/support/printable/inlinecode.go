package printable

import (
	"regexp"
	"strings"
)

var (
	pattern  = regexp.MustCompile("`[^`]+`")
	nonASCII = regexp.MustCompile(`[^[:ascii:]]`)
	barePath = regexp.MustCompile(`[^\s，。、；：（）]*([/\\]|\.go\b)[^\s，。、；：（）]*`)
)

// placeholder stands for a space. A real no-break space doesn't work, because strings.Fields treats it as white space.
const placeholder = "\x1f"

// Joiner is Unicode's word joiner. It has no width, and drawing.Fill never breaks a line next to it.
const Joiner = '\u2060'

// ProtectCode removes the backticks around inline code and makes the code unbreakable.
func ProtectCode(text string) string {
	return pattern.ReplaceAllStringFunc(text, func(code string) string { return join(strings.Trim(code, "`")) })
}

// ProtectPaths makes paths outside backticks unbreakable. Such a path ends at a space or at Chinese punctuation.
func ProtectPaths(text string) string { return barePath.ReplaceAllStringFunc(text, join) }

// ProtectPath puts a path in backticks if it could otherwise be wrapped.
func ProtectPath(path string) string {
	if join(path) == path {
		return path
	}
	return "`" + path + "`"
}

// join hides the places where a line could end, which are spaces and the gaps around Chinese characters.
func join(code string) string {
	if nonASCII.MatchString(code) {
		code = strings.Join(strings.Split(code, ""), string(Joiner))
	}
	return strings.ReplaceAll(code, " ", placeholder)
}

// Unprotect brings back the hidden spaces and removes the joiners.
func Unprotect(text string) string {
	return strings.NewReplacer(placeholder, " ", string(Joiner), "").Replace(text)
}

package declarations

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	embedDirective = regexp.MustCompile(`(?m)^[ \t]*//go:embed[ \t](.*)`)
	embedArgument  = regexp.MustCompile("\"[^\"]*\"|`[^`]*`|\\S+")
)

// EmbedPatterns returns the patterns of all go:embed directives in Go code, without quotes and the prefix "all:".
func EmbedPatterns(code string) (patterns []string) {
	for _, directive := range embedDirective.FindAllStringSubmatch(code, -1) {
		for _, argument := range embedArgument.FindAllString(directive[1], -1) {
			patterns = append(patterns, strings.TrimPrefix(strings.Trim(argument, "\"`"), "all:"))
		}
	}
	return patterns
}

// Matches reports whether one of the patterns includes a file in the folder of the package.
func Matches(patterns []string, file string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := path.Match(pattern, file) // an invalid pattern matches nothing
		return matches
	})
}

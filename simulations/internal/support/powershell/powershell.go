// Package powershell writes the parts of a command that differ between a POSIX shell and PowerShell, so that a reader on
// Windows can paste what the lab prints.
package powershell

import (
	"fmt"
	"regexp"
	"runtime"
	"strings"
)

// InUse says whether commands are printed for PowerShell. Only tests change it.
var InUse = runtime.GOOS == "windows"

var (
	plain      = regexp.MustCompile(`^[\w./\\:-]+$`)
	apostrophe = regexp.MustCompile(`['‘’‚‛]`) // PowerShell ends a string at any of them
)

// Quote returns a word in single quotes, unless PowerShell would leave it unchanged without them.
func Quote(word string) string {
	if plain.MatchString(word) {
		return word
	}
	return "'" + apostrophe.ReplaceAllString(word, "$0$0") + "'"
}

// Program returns how a command begins that runs the program at path. A quoted path alone would only be a string.
func Program(path string) string {
	if plain.MatchString(path) {
		return path
	}
	return "& " + Quote(path)
}

// WithVariable returns a line that runs command with an environment variable and then clears the variable, which would
// otherwise stay set for later commands. The value must not contain an apostrophe.
func WithVariable(name, value, command string) string {
	return fmt.Sprintf("$env:%s='%s'; %s; $env:%[1]s=''", name, value, command)
}

// needsNoQuotes matches a value that no shell changes.
var needsNoQuotes = regexp.MustCompile(`^[\w./:,@%+-]*$`)

// QuoteForUser quotes a value, if necessary, for the user's shell: PowerShell if it is in use, and sh otherwise.
func QuoteForUser(value string) string {
	if needsNoQuotes.MatchString(value) {
		return value
	}
	if InUse {
		return Quote(value)
	}
	return "'" + strings.ReplaceAll(value, "'", `'\''`) + "'"
}

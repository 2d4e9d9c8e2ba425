package commands

import (
	"os"
	"regexp"
	"slices"
	"strings"
)

// hyphenInShell stands for a hyphen in the name of a variable that the Makefile exports.
const hyphenInShell = "_HYPHEN_"

// flagVariables are the environment variables in which make can pass typed variables on to another make.
var flagVariables = []string{"MAKEFLAGS", "GNUMAKEFLAGS", "MFLAGS", "MAKEOVERRIDES", "-*-command-variables-*-"}

// flagWord matches one word of such a variable, in which a backslash escapes the next character.
var flagWord = regexp.MustCompile(`(?s)(\\.|[^\\ \t])+`)

// RemoveAddressCopies removes the copies of the server's address that make leaves in the environment, so that only REDIS_URL
// has it. Otherwise, a make that starts the user's program would replace the address that the lab gives that program. All
// other typed variables and flags remain, because they may be meant for the program.
func RemoveAddressCopies() {
	if address, isSet := os.LookupEnv("REDIS_URL"); isSet {
		defer os.Setenv("REDIS_URL", address) // on Windows, removing redis_url also removes REDIS_URL
	}
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		if slices.Contains(flagVariables, name) {
			os.Setenv(name, flagWord.ReplaceAllStringFunc(value, dropIfAddress))
		} else if meansRedisURL(name) {
			os.Unsetenv(name)
		}
	}
}

// WithoutAddress removes REDIS_URL from a child's environment. An empty value would not do, because the user's code may try to
// parse it.
func WithoutAddress(environment []string) []string {
	return slices.DeleteFunc(environment, func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return meansRedisURL(name)
	})
}

// dropIfAddress returns "" for a word of MAKEFLAGS that assigns the server's address or a part of it, and otherwise the word.
func dropIfAddress(word string) string {
	name, _, _ := strings.Cut(word, "=")
	name = strings.TrimRight(name, ":+?") // make also has the operators :=, += and ?=
	if meansRedisURL(name) || name == "REDIS_HOST" || name == "REDIS_PORT" {
		return ""
	}
	return word
}

// meansRedisURL reports whether a name is one of the spellings of REDIS_URL that the lab accepts.
func meansRedisURL(name string) bool {
	return sameWord(strings.ReplaceAll(name, hyphenInShell, "-"), settings) == "REDIS_URL"
}

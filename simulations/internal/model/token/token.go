// Package token recognises the random tokens with which locks mark their owner, so that two runs with
// different tokens can be compared.
//
// Nothing in a value says that it is random. A value of MinLength characters or more counts as a token;
// a shorter one is usually a word, such as "locked", or a counter. Doubtful values are treated in two
// ways, because the mistakes have different consequences:
//
//   - IsArgument accepts them. Package world replaces tokens by names when it compares states. A token
//     that it misses is different in every run, and then no two states are equal.
//   - InText rejects them. Package embedded replaces tokens in the effects of a script, which it reuses
//     for other tokens. If it replaced a number, it would reuse what the script has calculated with
//     another one. A token that it misses costs only time.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package token

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// MinLength is the length from which on a value counts as random.
const MinLength = 16

// IsArgument reports whether an argument of a command is a token. It also accepts numbers of MinLength
// characters, and shorter values that are neither numbers nor words. Longer than any token is a script.
func IsArgument(arg string) bool {
	if len(arg) >= MinLength {
		return len(arg) <= 256
	}
	_, err := strconv.ParseInt(arg, 10, 64)
	isNumber, isWord := err == nil, strings.TrimFunc(arg, unicode.IsLetter) == ""
	return len(arg) >= 8 && !isNumber && !isWord
}

// InText returns the tokens in a text that a script sees, without duplicates. It rejects numbers, and
// words that the script contains itself. If one token begins with another, the longer one comes first.
func InText(text, script string) []string {
	separator := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_+/=-", r)
	}
	words := slices.DeleteFunc(strings.FieldsFunc(text, separator), func(word string) bool {
		if len(word) < MinLength {
			return true
		}
		_, err := strconv.ParseFloat(word, 64)
		return err == nil || strings.Contains(script, word)
	})
	slices.Sort(words)
	words = slices.Compact(words)
	slices.Reverse(words)
	return words
}

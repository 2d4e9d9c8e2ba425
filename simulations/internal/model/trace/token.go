package trace

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Nothing in a value says that it is a random token. Doubtful values are treated in two ways, because the mistakes have
// different consequences:
//
//   - MayBeToken accepts them. Package world replaces tokens by names when it compares states. A token that it misses is
//     different in every run, and then no two states are equal.
//   - TokensIn rejects them. Package embedded reuses the effects of a script for other tokens. If it took a number for a
//     token, it would reuse what the script has calculated with another one. A token that it misses costs only time.

const (
	// MinTokenLength is how many characters 63 random bits need in base 64, the shortest of the usual encodings.
	MinTokenLength = 11
	// LongTokenLength is the length from which on any value counts as random. A shorter one may be a name or a time.
	LongTokenLength = 16
)

// LooksRandom reports whether a value is long, or is a mix of at least MinTokenLength letters and digits. A short value
// with any other character is more often a name or a setting, such as "redis-node-1".
func LooksRandom(value string) bool {
	isMixed := strings.ContainsFunc(value, unicode.IsLetter) && strings.ContainsFunc(value, unicode.IsDigit)
	isShortToken := len(value) >= MinTokenLength && isMixed && !strings.ContainsFunc(value, isSymbol)
	return isShortToken || len(value) >= LongTokenLength
}

func isSymbol(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// MayBeToken reports whether an argument of a command is a token. It also accepts numbers of LongTokenLength characters,
// words of MinTokenLength letters, and shorter values that are neither numbers nor words. Longer than any token is a script.
func MayBeToken(arg string) bool {
	if len(arg) >= LongTokenLength {
		return len(arg) <= 256
	}
	_, err := strconv.ParseInt(arg, 10, 64)
	isNumber, isWord := err == nil, strings.TrimFunc(arg, unicode.IsLetter) == ""
	return len(arg) >= 8 && !isNumber && (!isWord || len(arg) >= MinTokenLength)
}

// TokensIn returns the tokens in a text that a script sees, without duplicates. It rejects numbers, and
// words that the script contains itself. If one token begins with another, the longer one comes first.
func TokensIn(text, script string) []string {
	separator := func(r rune) bool { return isSymbol(r) && !strings.ContainsRune("_+/=-", r) }
	words := slices.DeleteFunc(strings.FieldsFunc(text, separator), func(word string) bool {
		if !LooksRandom(word) {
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

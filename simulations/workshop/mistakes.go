package workshop

import (
	"regexp"
	"strings"

	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

var (
	luaIndexZero = regexp.MustCompile(`\b(KEYS|ARGV)\[0\]`)
	lineComment  = regexp.MustCompile(`(//|--).*`) // of Go or Lua

	// returnsNil matches a call in a transcript that returns redis.Nil, which may be wrapped.
	returnsNil = regexp.MustCompile(`\(\) = .*redis: nil`)
)

// commonMistake names a mistake with Lua or go-redis that explains a broken rule or race, or returns "".
func commonMistake(files userlock.Files, f userlock.Finding) string {
	switch {
	case strings.Contains(f.Transcript, "(time.Duration)"):
		return "go-redis sends a time.Duration as nanoseconds. PX and PEXPIRE need ttl.Milliseconds()."
	case returnsNil.MatchString(f.Transcript):
		return "go-redis returns the reply nil as the error redis.Nil. Test for it with errors.Is(err, redis.Nil)."
	case f.Verdict != verdict.Broken:
		return ""
	}
	for _, text := range files {
		if luaIndexZero.Match(lineComment.ReplaceAll(text, nil)) {
			return "Lua counts from 1: the first key is KEYS[1], and the first argument is ARGV[1]."
		}
	}
	return ""
}

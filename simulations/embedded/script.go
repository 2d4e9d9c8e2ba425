package embedded

import (
	"crypto/sha1"
	"encoding/hex"
	"regexp"
	"strings"
	"sync"
)

// script is a Lua script, and what its effect can depend on.
type script struct {
	sha            string // as in EVALSHA
	usesSets       bool
	mentionsTime   bool
	looksAtLetters bool
}

var analyzedScripts sync.Map // text -> *script

// analyze examines the text of a script. It caches the result, because this takes longer than a cached effect.
func analyze(text string) *script {
	if known, ok := analyzedScripts.Load(text); ok {
		return known.(*script)
	}
	sha := sha1.Sum([]byte(text))
	s := &script{
		sha:            hex.EncodeToString(sha[:]),
		usesSets:       usesSets.MatchString(text),
		mentionsTime:   mentionsTime(text),
		looksAtLetters: looksAtLetters(text),
	}
	analyzedScripts.Store(text, s)
	return s
}

// mentionsTime reports whether a script, or one of its arguments, may name the command TIME.
func mentionsTime(text string) bool { return strings.Contains(strings.ToUpper(text), "TIME") }

// usesSets finds the commands of sets and sorted sets.
var usesSets = regexp.MustCompile(`(?i)['"](z|smembers)`)

var (
	// readsLetters finds what a script needs to read parts of a string, to build one, or to be random.
	readsLetters = regexp.MustCompile(`random|string|concat|json|msgpack|struct|sha1|bit|os\.|\\|\.\.|:\s*\w+\s*\(`)
	// joinsWithColon finds the one way to build a string that is safe: it makes no new token.
	joinsWithColon = regexp.MustCompile(`\.\.\s*(':'|":")\s*\.\.`)
)

// looksAtLetters reports whether the effects of a script can depend on the letters of a token.
func looksAtLetters(script string) bool {
	return readsLetters.MatchString(joinsWithColon.ReplaceAllString(script, ""))
}

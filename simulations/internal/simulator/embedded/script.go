package embedded

import (
	"crypto/sha1"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"redislocklab/simulations/internal/model/trace"
)

// scriptInfo says what the effect of a Lua script can depend on.
type scriptInfo struct {
	sha            string // as in EVALSHA
	lacks          string // what it uses, and this server does not have
	usesSets       bool
	mentionsTime   bool
	looksAtLetters bool
}

var (
	analyzedScripts sync.Map // text -> *scriptInfo
	analyses        atomic.Int64
)

// maxAnalyzedScripts limits the cache: a lock that writes its token into a script has a new one for each acquisition.
const maxAnalyzedScripts = 1000

// analyze examines the text of a script. It caches the result, because the regular expressions are slow.
func analyze(text string) *scriptInfo {
	if known, ok := analyzedScripts.Load(text); ok {
		return known.(*scriptInfo)
	}
	sha := sha1.Sum([]byte(text))
	s := &scriptInfo{
		sha:            hex.EncodeToString(sha[:]),
		lacks:          lackInScript(text),
		usesSets:       usesSets.MatchString(text),
		mentionsTime:   mentionsTime(text),
		looksAtLetters: looksAtLetters(text),
	}
	if analyses.Add(1)%maxAnalyzedScripts == 0 {
		analyzedScripts.Clear()
	}
	analyzedScripts.Store(text, s)
	return s
}

// mentionsTime reports whether a script, or one of its arguments, may name the command TIME.
func mentionsTime(text string) bool { return strings.Contains(strings.ToUpper(text), "TIME") }

// usesSets finds the commands of sets and sorted sets.
var usesSets = regexp.MustCompile(`(?i)['"](z|smembers)`)

var (
	// readsLetters finds what a script needs to read parts of a string, to build or sort strings, or to be random.
	readsLetters = regexp.MustCompile(`random|string|concat|json|msgpack|struct|sort|sha1|bit|os\.|\\|\.\.|:\s*\w+\s*\(`)
	// joinsWithColon finds the one way to build a string that is safe: it makes no new token.
	joinsWithColon = regexp.MustCompile(`\.\.\s*(':'|":")\s*\.\.`)

	// yieldsNumber finds the calls whose number never depends on a token: tonumber without a base, TTL and PTTL.
	yieldsNumber = regexp.MustCompile(`tonumber\s*\((?:[^(),<>]|redis\.p?call\([^()<>]*\))*\)` +
		`|redis\.p?call\(\s*['"](?i:p?ttl)['"][^()<>]*\)`)
	// comparesNumbers finds a comparison with a number or a calculation on one side. Lua refuses a string on the other side.
	comparesNumbers = regexp.MustCompile(`[<>]=?\s*(?:[\d#-]|\w+\s*[-+*/%])|(?:\b\d+|[-+*/%#]\s*\w+)\s*[<>]`)
)

// looksAtLetters reports whether the effects of a script can depend on the letters of a token. A variable may
// contain a base or a string, so every conversion and every comparison by < or > counts unless it is evidently harmless.
func looksAtLetters(script string) bool {
	code := notCode.ReplaceAllString(yieldsNumber.ReplaceAllString(script, " 0 "), `""`)
	code = comparesNumbers.ReplaceAllString(code, `""`)
	return strings.Contains(code, "tonumber") || strings.ContainsAny(code, "<>") ||
		readsLetters.MatchString(joinsWithColon.ReplaceAllString(script, ""))
}

// tokens are the random words that a script sees. See trace.TokensIn.
type tokens []string

// tokensIn omits short words, which may be IDs, and those that Lua takes for hexadecimal numbers.
func tokensIn(seen, script string) tokens {
	return slices.DeleteFunc(trace.TokensIn(seen, script), func(word string) bool {
		return len(word) < trace.LongTokenLength || strings.HasPrefix(strings.ToLower(strings.TrimLeft(word, "+-")), "0x")
	})
}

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

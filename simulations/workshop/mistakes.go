package workshop

import (
	"go/scanner"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

var (
	luaIndexZero = regexp.MustCompile(`\b(KEYS|ARGV)\[0\]`)
	lineComment  = regexp.MustCompile(`(//|--).*`) // of Go or Lua

	looksLikeLua = regexp.MustCompile(`redis\.p?call|KEYS\[|ARGV\[`)
	luaComment   = regexp.MustCompile(`--.*`)
)

// commonMistake names a mistake with Lua, go-redis or a watchdog that explains a broken rule or race, or returns "".
func commonMistake(files userlock.Files, f userlock.Finding) string {
	switch {
	case f.Cause == cause.SendsDuration:
		return i18n.Text("go-redis sends a time.Duration as nanoseconds. PX and PEXPIRE need ttl.Milliseconds().")
	case f.Cause == cause.Polls:
		return i18n.Text("Step 2 adds that a waiter does not poll: it sleeps until Unlock wakes it, " +
			"for example with Pub/Sub, or until the lease ends.")
	case f.Cause == cause.SlowUnlock:
		return i18n.Text("Unlock waits for the watchdog, which still waits for its next renewal. " +
			"A time.Sleep or a ticker does not notice that the context has ended: wait in a select that also has a case for Done.")
	case f.Cause == cause.ScriptReturnsNil:
		return i18n.Text("A script that ends without return replies nil, which go-redis returns as the error redis.Nil. End the script with return 0.")
	case f.Cause == cause.ReturnsNil:
		return i18n.Text("go-redis returns the reply nil as the error redis.Nil. Test for it with errors.Is(err, redis.Nil).")
	case f.Verdict != verdict.Broken:
		return ""
	}
	for name, text := range files {
		if strings.Contains(luaIn(name, text), "!=") {
			return i18n.Text("Lua writes \"not equal\" as ~=, and does not know !=.")
		}
	}
	for _, text := range files {
		if luaIndexZero.Match(lineComment.ReplaceAll(text, nil)) {
			return i18n.Text("Lua counts from 1: the first key is KEYS[1], and the first argument is ARGV[1].")
		}
	}
	return ""
}

// luaIn returns the Lua code of a file without its comments. In a Go file, these are the strings that look like a script.
func luaIn(name string, text []byte) (lua string) {
	if filepath.Ext(name) == ".lua" {
		return luaComment.ReplaceAllString(string(text), "")
	}
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile(name, -1, len(text)), text, nil, 0)
	for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
		if kind == token.STRING && looksLikeLua.MatchString(literal) {
			lua += luaComment.ReplaceAllString(literal, "") + "\n"
		}
	}
	return lua
}

package workshop

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/scanner"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
)

var (
	luaIndexZero = regexp.MustCompile(`\b(KEYS|ARGV)\[0\]`)
	lineComment  = regexp.MustCompile(`(//|--).*`) // of Go or Lua

	looksLikeLua = regexp.MustCompile(`redis\.p?call|KEYS\[|ARGV\[`)
	luaComment   = regexp.MustCompile(`--.*`)
)

// commonMistake names a mistake with Lua, go-redis or a watchdog that explains a broken rule or race, or returns "".
func commonMistake(files findings.Files, f findings.Finding) string {
	switch {
	case f.Cause == cause.SendsDuration:
		return i18n.Text("go-redis sends a time.Duration as nanoseconds, so pass ttl.Milliseconds() to PX and PEXPIRE.")
	case f.Cause == cause.WrongUnit, renewsForMilliseconds(f):
		return i18n.Text("The renewal has the wrong unit. PEXPIRE takes milliseconds, so renew with PEXPIRE and ttl.Milliseconds(). " +
			"Avoid EXPIRE and whole seconds, which round a short TTL down to 0.")
	case f.Cause == cause.ParsesOK:
		return i18n.Text("SET replies with OK or nil, which Bool and Int can't parse. Call Err instead: it returns nil if the key was set, and redis.Nil if the key already exists.")
	case f.Cause == cause.NotWrapped:
		return i18n.Text("The error has the expected text, but errors.Is can't find the expected error in it. " +
			"Return that error itself, or wrap it with %w in fmt.Errorf.")
	case f.Cause == cause.WrongKey:
		return i18n.Text("The release used a different key from the acquisition; both need key(l.name).")
	case f.Cause == cause.DeniesToken:
		return i18n.Text("The key still had the value that TryLock set, but Unlock didn't delete it. " +
			"Check that this value is the owner token, that TryLock stores the token that Unlock compares, and that a match leads to DEL.")
	case f.Cause == cause.StillHeld:
		return i18n.Text("Unlock returned ErrNotHeld but still counts the lock as held. " +
			"Unlock must reset its state before it returns ErrNotHeld. " +
			"If you have a release method, it should return 0 and no error when the key is gone or has another token.")
	case f.Cause == cause.UnlockOmitsLoss:
		return i18n.Text("Context reported the loss, but Unlock didn't. For step 3, the code that stops the watchdog (stop in the starter) must return ErrLost " +
			"if context.Cause says that the lock was lost, and Unlock must join that error to whatever it returns.")
	case f.Cause == cause.NoRenewal:
		return i18n.Text("The holder sent no renewal before its lease expired. Does the watchdog wait longer than a third of the TTL? " +
			"If not, check that it starts and that nothing stops it early, such as a defer outside its goroutine.")
	case f.Cause == cause.NoRetry:
		return i18n.Text("The watchdog sent nothing more after its renewal had failed. " +
			"After an error, it must neither stop nor sleep. It should try again at the next third of the TTL.")
	case f.Cause == cause.NoCancel:
		return i18n.Text("After a failed renewal, the watchdog must keep running and try again at the next third of the TTL. " +
			"A timer must cancel Context in time. Only a successful renewal moves it, so neither stop nor reset it after an error.")
	case f.Cause == cause.ForgetsToken:
		return i18n.Text("After an error, the lock must still count as held, so that Unlock can be called again. " +
			"Clear your held flag or token only after the release has returned without an error.")
	case f.Cause == cause.Polls:
		return i18n.Text("In step 2, a waiter must not poll. Instead, it sleeps until Unlock wakes " +
			"it (for example, with Pub/Sub) or the lease expires.")
	case f.Cause == cause.SlowUnlock:
		return i18n.Text("Unlock is waiting for the watchdog, which is sleeping until its next renewal. " +
			"time.Sleep and tickers don't notice that the context was cancelled, so wait in a select that also has a case for Done.")
	case f.Cause == cause.LateCancel:
		return i18n.Text("A timer must cancel Context when 99 percent of the TTL has passed since the last successful SET or renewal was sent. " +
			"That moment falls between two renewals, so a check after each renewal comes too late.")
	case f.Cause == cause.TimerNotMoved:
		return i18n.Text("Context was cancelled although every renewal succeeded. " +
			"Each successful renewal must move the timer that cancels Context, counting from when that renewal was sent. " +
			"If your code already does that, look at how it reads the renewal's reply.")
	case f.Cause == cause.ScriptReturnsNil, f.Cause == cause.RefusalIsScriptNil:
		return i18n.Text("A script that returns false or nothing replies with nil, which go-redis reports as the error redis.Nil. " +
			"Every path through the script must return a number: " +
			"1 if it changed the key, and 0 if it didn't.")
	case f.Cause == cause.ReturnsNil, f.Cause == cause.RefusalIsNil:
		return i18n.Text("go-redis reports a nil reply as the error redis.Nil. Check for it with errors.Is(err, redis.Nil).")
	case f.Verdict != verdict.Broken:
		return ""
	}
	for name, text := range files {
		if strings.Contains(luaIn(name, text), "!=") {
			return i18n.Text("Lua has no != operator. Write \"not equal\" as ~= instead.")
		}
	}
	for _, text := range files {
		if luaIndexZero.Match(lineComment.ReplaceAll(text, nil)) {
			return i18n.Text("Lua indexes start at 1: the first key is KEYS[1], and the first argument is ARGV[1].")
		}
	}
	return ""
}

// handlerMistake says what has damaged the shop's data, or returns "". It leaves the solution to the reader.
func handlerMistake(f findings.Finding) string {
	switch f.Cause {
	case cause.PausedWrite:
		return i18n.Text("The pause began after the last chance to check the lock, just before the next write or commit. " +
			"So no check of the lock can prevent that step.")
	case cause.NewPaymentKey:
		return i18n.Text("The payments for this order had different idempotency keys, so the provider treated each one as new.")
	}
	return ""
}

// deniedRelease says where to look if Unlock has deleted the key and returned ErrNotHeld, or returns "".
func (e Exercise) deniedRelease(f findings.Finding) string {
	switch {
	case f.Cause != cause.DeniesRelease:
		return ""
	case slices.Contains(e.methods, contextMethod):
		return i18n.Text("Unlock returned ErrNotHeld although the release deleted the key. " +
			"Look at what the watchdog's stop method returns, which must be nil unless the lock was lost, and at how Unlock reads the release's reply.")
	}
	return i18n.Text("Unlock returned ErrNotHeld although the release deleted the key. " +
		"Look at the release's return value, which must be the number of deleted keys, and at how Unlock reads it.")
}

// deniedRenewal says where to look if a renewal has replied 0 to the lock's owner, or returns "".
func (e Exercise) deniedRenewal(f findings.Finding) string {
	denied := f.Cause == cause.DeniesRenewal || f.Run != nil && expiredAfterZero(f.Run.Trace)
	if !denied || !slices.Contains(e.methods, contextMethod) {
		return ""
	}
	return i18n.Text("The renewal replied 0 although the key still had the holder's token. " +
		"Check that the script compares the right key with the right token, and that it returns the result of PEXPIRE if they match.")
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

// missingUnlock names a function that locks a mutex and never unlocks it. If there is none, but staysLocked
// is known to be the case, it names all lines that lock a mutex. "" means that it found nothing.
func (e Exercise) missingUnlock(files findings.Files, staysLocked bool) string {
	var missing, all []string
	for name, text := range files {
		declared, _ := sourcecode.ReadDeclarations(name, text, 0) // a script has none
		for _, d := range declared {
			function, ok := d.Syntax.(*ast.FuncDecl)
			if !ok {
				continue
			}
			locked, unlocked := mutexCalls(function)
			for mutex, position := range locked {
				line := fmt.Sprintf("%s/%s:%d", e.Folder, name, d.Positions.Position(position).Line)
				all = append(all, line)
				if !unlocked[mutex] {
					missing = append(missing, i18n.Sprintf("%s, in %s: %s is locked here, but %s never unlocks it.", line, d.Name(), mutex, d.Name()))
				}
			}
		}
	}
	switch {
	case len(missing) > 0:
		return slices.Min(missing)
	case len(all) > 0 && staysLocked:
		slices.Sort(all)
		return i18n.Sprintf("Does every return path unlock the mutex that is locked at %s? "+
			"Could a goroutine from an earlier call still be holding it?", strings.Join(all, ", "))
	}
	return ""
}

// mutexCalls returns the fields and variables on which a function calls Lock or TryLock, with a position,
// and those on which it calls Unlock. It ignores calls with arguments, which are those of the exercise's lock.
func mutexCalls(function *ast.FuncDecl) (locked map[string]token.Pos, unlocked map[string]bool) {
	locked, unlocked = map[string]token.Pos{}, map[string]bool{}
	for n := range ast.Preorder(function) {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) > 0 {
			continue
		}
		if method, ok := call.Fun.(*ast.SelectorExpr); ok {
			switch mutex := types.ExprString(method.X); method.Sel.Name {
			case "Lock", "TryLock":
				locked[mutex] = method.Pos()
			case "Unlock":
				unlocked[mutex] = true
			}
		}
	}
	return locked, unlocked
}

// shippedScript warns if the reader's lock embeds a script of the lab, although the reader has written another one of
// that name in the exercise before. That happens after a copy of lock.go alone. It returns "" otherwise.
func (e Exercise) shippedScript(root string, files findings.Files) string {
	all := All()
	i := slices.IndexFunc(all, func(other Exercise) bool { return other.Number == e.Number })
	if i < 1 || e.Optional || e.Untouched(root, files) {
		return ""
	}
	saved, _ := readText(e.path(root, e.File()))
	if !bytes.Equal(saved, files[e.File()]) { // these are not the reader's files
		return ""
	}
	if bytes.HasPrefix(taskComment.Find(saved), fmt.Appendf(nil, "// Exercise %d:", e.Number)) { // a copy would have the previous task
		return ""
	}
	previous := all[i-1]
	scripts, _ := readFiles(previous.path(root, ""), func(name string) bool { return filepath.Ext(name) == ".lua" })
	for _, name := range slices.Sorted(maps.Keys(scripts)) {
		own := scripts[name]
		if embeds(files, name) && e.ships(root, name, files[name]) && !previous.ships(root, name, own) && !sameLua(own, files[name]) {
			return i18n.Sprintf("Your lock runs the %s that comes with this exercise. To run your own, copy `%s` to `%s`.",
				name, previous.Folder+"/"+name, e.Folder)
		}
	}
	return ""
}

// ships reports whether a script is one that the lab has put into the exercise's folder: a given or a restored one.
func (e Exercise) ships(root, name string, script []byte) bool {
	starter, _ := e.Starter(root)
	restored, _ := frozen.ReadFile("released/" + name + ".frozen")
	return script != nil && (bytes.Equal(script, starter[name]) || bytes.Equal(script, restored))
}

// embeds reports whether a go:embed directive includes the file.
func embeds(files findings.Files, name string) bool {
	for _, text := range files {
		if sourcecode.IsEmbedded(sourcecode.EmbedPatterns(string(text)), name) {
			return true
		}
	}
	return false
}

// sameLua reports whether two scripts differ only in comments and white space.
func sameLua(a, b []byte) bool {
	return slices.Equal(strings.Fields(luaIn("a.lua", a)), strings.Fields(luaIn("b.lua", b)))
}

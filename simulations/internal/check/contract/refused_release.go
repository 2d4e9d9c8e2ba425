package contract

import (
	"cmp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

// explainRefusedRelease looks for the reason why a holder's Unlock has just returned ErrNotHeld without deleting its
// key. If Unlock used another key, it fails the rule at once, so that the failure names both keys. It sees only a
// script's arguments, so it misjudges a script that builds its key itself.
func (rt *ruleTest) explainRefusedRelease(p *process, what string, err error) {
	earlier, release := rt.transcript.splitAtLastCall(p.letter)
	if len(earlier) == 0 || len(release) == 0 {
		return
	}
	last := release[len(release)-1]
	acquired, released := acquiredKey(earlier, rt.key()), last.firstKey()
	triesToDelete := func(l line) bool { return l.command != "get" && slices.Contains(l.args, acquired) }
	if acquired == "" || released == "" || slices.ContainsFunc(release, triesToDelete) {
		return
	}

	// TryLock is to blame only if it was the previous call, because an Unlock in between could have lost the token.
	readWhatTryLockSet := slices.Contains(earlier[len(earlier)-1].args, last.reply)
	switch {
	case released != acquired && last.unsuccessful:
		rt.observed = cause.WrongKey
		show := rt.transcript.show
		rt.fail(what, i18n.Text("no error"),
			i18n.Sprintf("%s after it tried to release %q instead of %q", describe(err), show(released), show(acquired)))
	case released == acquired && readWhatTryLockSet:
		rt.observed = cause.DeniesToken
	}
}

// acquiredKey returns the lock's usual key if the lines name it. Otherwise, it returns the last key that they use, or "".
func acquiredKey(lines []line, usual string) (key string) {
	for _, l := range lines {
		if slices.Contains(l.args, usual) {
			return usual
		}
		key = cmp.Or(l.firstKey(), key)
	}
	return key
}

// splitAtLastCall returns a process's lines from before its last call, and those within that call, which must have
// returned. It returns nothing if the transcript no longer has the call's beginning.
func (t *transcript) splitAtLastCall(process string) (before, within []line) {
	t.mu.Lock()
	defer t.mu.Unlock()
	own := slices.DeleteFunc(slices.Clone(t.lines), func(l line) bool { return l.process != process })
	result := len(own) - 1
	for i := result - 1; i >= 0; i-- {
		if own[i].endsCall {
			return own[:i], own[i+1 : result]
		}
	}
	return nil, nil
}

// firstKey returns the first key of a command that locks typically send, or "" for any other line.
func (l line) firstKey() string {
	switch {
	case strings.HasPrefix(l.command, "eval") && len(l.args) > 2 && l.args[1] != "0": // the script, the number of keys, the keys
		return l.args[2]
	case slices.Contains([]string{"set", "setnx", "get", "del", "unlink"}, l.command) && len(l.args) > 0:
		return l.args[0]
	}
	return ""
}

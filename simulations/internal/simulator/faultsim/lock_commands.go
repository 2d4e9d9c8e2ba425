package faultsim

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/resp"
)

// SendsForLock reports whether the events have a command with a lock's name or key. A process's heartbeat on another key
// has neither.
func SendsForLock(events trace.Trace, name, key string) bool {
	return slices.ContainsFunc(events, func(e trace.Event) bool {
		return (e.Kind == trace.Carried || e.Kind == trace.Lost) && isForLock(e.Command, name, key)
	})
}

func isForLock(c trace.Command, name, key string) bool {
	return slices.ContainsFunc(c.Args, func(arg string) bool { return namesLock(arg, name, key) }) ||
		slices.ContainsFunc(c.Transaction, func(inner trace.Command) bool { return isForLock(inner, name, key) })
}

// MayBeForLock is SendsForLock for a pending step. It is also true if the step doesn't show its arguments, as EXEC doesn't.
func (s *Step) MayBeForLock(name, key string) bool {
	if s.cmd == nil || s.Point == "exec" {
		return true
	}
	return slices.ContainsFunc(s.cmd.Args(), func(arg any) bool { return namesLock(ArgText(arg), name, key) })
}

// UsesKey reports whether exactly that key is among the keys of a command or of its transaction. The other arguments
// count only for a script that declares no keys.
func UsesKey(c trace.Command, key string) bool {
	command := append([]string{c.Name}, c.Args...)
	keys := resp.KeysOf(command)
	if len(keys) == 0 && strings.HasPrefix(c.Name, "eval") {
		return slices.Contains(c.Args, key)
	}
	return slices.ContainsFunc(keys, func(i int) bool { return command[i] == key }) ||
		slices.ContainsFunc(c.Transaction, func(inner trace.Command) bool { return UsesKey(inner, key) })
}

func namesLock(arg, name, key string) bool {
	return strings.Contains(arg, name) || strings.Contains(arg, key)
}

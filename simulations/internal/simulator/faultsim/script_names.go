package faultsim

import (
	"cmp"
	"crypto/sha1"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/stacktrace"
)

// tracedScript is one script of a trace.
type tracedScript struct {
	sha       string
	commands  []*trace.Command // that run it
	file      string           // "unlock.lua"; "" if it has no name
	functions []string         // through which every command was sent, the innermost first; nil until a stack is known
}

// NameScripts prepares the trace of a run that is reported: each script reads the same in all its commands, and unlike any
// other. A script without a file name is named after the function that sends it. If that is not enough, it gets a number.
// NameScripts removes the Callers of the events, so find their source lines first.
func NameScripts(tr trace.Trace) {
	scripts := scriptsIn(tr)
	for skipSharedFunctions(scripts) {
	}
	for i, s := range scripts {
		number := 0
		if s.name() == "" || namesakes(scripts, s) > 1 {
			number = namesakes(scripts[:i+1], s)
		}
		for _, c := range s.commands {
			c.Code, c.Number, c.Script = "", number, cmp.Or(s.file, c.Script)
			if s.file == "" {
				c.Sender = s.name()
			}
		}
	}
	for i := range tr {
		tr[i].Callers = nil
	}
}

// scriptsIn returns the scripts in the order of their first commands.
func scriptsIn(tr trace.Trace) (scripts []*tracedScript) {
	add := func(c *trace.Command, callers *[32]uintptr) {
		if c.Code == "" {
			return
		}
		sha, file := strings.ToLower(c.Code), ""
		if !strings.HasPrefix(c.Name, "evalsha") {
			sha, file = fmt.Sprintf("%x", sha1.Sum([]byte(c.Code))), nameInScript(c.Code)
		} else if strings.HasSuffix(c.Script, ".lua") {
			file = c.Script
		}
		i := slices.IndexFunc(scripts, func(s *tracedScript) bool { return s.sha == sha })
		if i < 0 {
			i, scripts = len(scripts), append(scripts, &tracedScript{sha: sha})
		}
		s := scripts[i]
		s.commands, s.file = append(s.commands, c), cmp.Or(s.file, file, trace.ScriptFile(sha))
		if s.file == "" && callers != nil {
			s.keepFunctionsOf(stacktrace.Callers(callers[:]))
		}
	}
	for i := range tr {
		e := &tr[i]
		e.Command.Transaction = slices.Clone(e.Command.Transaction) // the run may go on, and be reported again
		add(&e.Command, e.Callers)
		for j := range e.Command.Transaction {
			add(&e.Command.Transaction[j], e.Callers)
		}
	}
	return scripts
}

// uselessName matches the names of function literals, and of wrappers of the client.
var uselessName = regexp.MustCompile(`^(func)?\d+$|-|^[Ee]val`)

// keepFunctionsOf keeps the functions that are also on this stack.
func (s *tracedScript) keepFunctionsOf(stack []stacktrace.Frame) {
	names := []string{}
	for _, f := range stack {
		function := strings.TrimSuffix(f.Function, "[...]")
		name := function[strings.LastIndex(function, ".")+1:]
		if (stacktrace.OwnerOf(f) == stacktrace.Lock || stacktrace.IsApplication(f)) && !uselessName.MatchString(name) {
			names = append(names, name)
		}
	}
	if s.functions == nil {
		s.functions = names
	}
	s.functions = slices.DeleteFunc(s.functions, func(name string) bool { return !slices.Contains(names, name) })
}

// skipSharedFunctions replaces a function that sends several scripts by its callers. It reports whether there was one.
func skipSharedFunctions(scripts []*tracedScript) bool {
	shared := slices.DeleteFunc(slices.Clone(scripts), func(s *tracedScript) bool {
		return len(s.functions) == 0 || namesakes(scripts, s) == 1
	})
	for _, s := range shared {
		s.functions = s.functions[1:]
	}
	return len(shared) > 0
}

func (s *tracedScript) name() string {
	if s.file != "" || len(s.functions) == 0 {
		return s.file
	}
	return s.functions[0]
}

// namesakes counts the scripts that have the name of s.
func namesakes(scripts []*tracedScript, s *tracedScript) (n int) {
	for _, other := range scripts {
		if other.name() == s.name() {
			n++
		}
	}
	return n
}

// Package meaning says what a reply means to a lock: "acquired" instead of "0". It does so only if the meaning is certain:
// for the lab's own scripts (scripts.go), and for commands that Redis itself defines, on the key of a lock.
package meaning

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

var (
	acquired = i18n.Mark("acquired")
	busy     = i18n.Mark("busy")
	renewed  = i18n.Mark("renewed")
	released = i18n.Mark("released")
	notOurs  = i18n.Mark("not ours")
)

// Explain returns the event as a reader sees it, in the language of the output: its script has a name, its command lacks
// options that do not matter, and its reply is the meaning. known is false if the event is returned as it is.
func Explain(e trace.Event) (explained trace.Event, known bool) {
	c, meaning := &e.Command, ""
	script, isScript := scriptOf(*c)
	switch {
	case isScript:
		c.Script, meaning = path.Base(script.file), script.meaning(c.Reply.Text)
	case c.Name == "publish" && c.Reply.Text == "1":
		meaning = i18n.Text("1 receiver")
	case c.Name == "publish" && number.MatchString(c.Reply.Text):
		meaning = i18n.Sprintf("%s receivers", c.Reply.Text)
	case len(c.Args) == 0 || !lockKey.MatchString(c.Args[0]):
		return e, false
	case c.Name == "set" && hasOption(*c, "NX"):
		meaning = explainSet(c, e.Actor)
	case c.Name == "get" && tokenLabel.MatchString(c.Reply.Text):
		meaning = i18n.Sprintf("%s's token", c.Reply.Text[:1])
	case c.Name == "delex" && len(c.Args) == 3 && strings.EqualFold(c.Args[1], "IFEQ") && c.Args[2] == e.Actor+"'s":
		meaning = oneOrZero(released, notOurs)(c.Reply.Text)
	default:
		return e, false
	}
	if answered := e.Kind == trace.Carried || e.Kind == trace.Published; answered && !c.Reply.Error && meaning != "" {
		c.Reply = trace.Reply{Text: meaning}
	}
	return e, true
}

var (
	lockKey    = regexp.MustCompile(`^lock:\{[^{}]*\}$`) // SET NX on another key may have another purpose
	number     = regexp.MustCompile(`^\d+$`)
	tokenLabel = regexp.MustCompile(`^[A-Z]'s$`)
)

// explainSet simplifies a SET with NX, and returns the meaning of its reply. The option GET matters only if it finds a
// token of the process itself. That token may be an earlier one, so the reply does not tell whether the lock is acquired.
func explainSet(c *trace.Command, actor string) (meaning string) {
	gets := hasOption(*c, "GET")
	if gets && c.Reply.Text == actor+"'s" {
		return i18n.Sprintf("%s's token", actor)
	}
	options := slices.DeleteFunc(slices.Clone(c.Args[2:]), func(option string) bool {
		return strings.EqualFold(option, "NX") || strings.EqualFold(option, "GET")
	})
	c.Args = slices.Concat(c.Args[:2], []string{"NX"}, options)
	isNil := c.Reply.Nil || c.Reply.Text == "nil"
	switch {
	case gets && isNil, !gets && c.Reply.Text == "OK":
		return i18n.Lookup(acquired)
	case gets, isNil:
		return i18n.Lookup(busy)
	}
	return ""
}

// hasOption reports whether a SET has an option after its key and value.
func hasOption(c trace.Command, name string) bool {
	return len(c.Args) > 2 && slices.ContainsFunc(c.Args[2:], func(option string) bool { return strings.EqualFold(option, name) })
}

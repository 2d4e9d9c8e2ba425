package drawing

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/password"
	"redislocklab/simulations/internal/support/printable"
)

// command is a command as a reader would type it, without key and value: "SET NX PX 10s". A script is
// called by its name.
func command(c trace.Command) string { return strings.Join(commandWords(c), " ") }

func commandWords(c trace.Command) []string {
	if isScript(c) {
		return []string{scriptName(c)}
	}
	words := []string{strings.ToUpper(c.Name)}
	addTime := func(i int, unit time.Duration) {
		if i < len(c.Args) {
			words = append(words, seconds(c.Args[i], unit))
		}
	}
	switch c.Name {
	case "set":
		for i := 2; i < len(c.Args); i++ {
			switch option := strings.ToUpper(c.Args[i]); option {
			case "NX", "XX", "GET", "KEEPTTL", "EXAT", "PXAT":
				words = append(words, option)
			case "PX":
				words = append(words, option)
				addTime(i+1, time.Millisecond)
			case "EX":
				words = append(words, option)
				addTime(i+1, time.Second)
			}
		}
	case "expire", "setex":
		addTime(1, time.Second)
	case "pexpire", "psetex":
		addTime(1, time.Millisecond)
	case "exec":
		if c.Transaction != nil {
			words = append(words, joinCommands(c.Transaction, command))
		}
	}
	if strings.HasSuffix(c.Name, "expire") && len(c.Args) > 2 {
		words = append(words, strings.ToUpper(c.Args[2])) // NX, XX, GT or LT
	}
	return words
}

// WithKey describes the command of an event with its key: "SET lock:{order} NX PX 10s".
func WithKey(e trace.Event) string {
	c := explained(e).Command
	words, key := commandWords(c), 0 // among the arguments
	if isScript(c) {
		key = 2 // after the script and the number of keys
	}
	if key < len(c.Args) && c.Args[key] != "" {
		words = slices.Insert(words, 1, c.Args[key])
	}
	if e.Node != "" {
		words = append(words, "@"+e.Node)
	}
	return plain(strings.Join(words, " "))
}

func isScript(c trace.Command) bool { return strings.HasPrefix(c.Name, "eval") }

// scriptName is "unlock.lua", or for a script without a file name "Unlock script" or "script 2".
func scriptName(c trace.Command) string {
	hasFile := strings.HasSuffix(c.Script, ".lua")
	switch {
	case hasFile && c.Number > 0:
		return fmt.Sprintf("%s (%d)", c.Script, c.Number)
	case hasFile:
		return c.Script
	case c.Sender != "":
		return i18n.Sprintf("%s script", c.Sender)
	case c.Number > 0:
		return i18n.Sprintf("script %d", c.Number)
	}
	return i18n.Text("a script")
}

// joinCommands describes the commands of a transaction: "SET NX, EXPIRE 10s".
func joinCommands(all []trace.Command, describe func(trace.Command) string) string {
	var texts []string
	for _, c := range all {
		texts = append(texts, describe(c))
	}
	return strings.Join(texts, ", ")
}

// reply describes the reply to a command in a few words.
func reply(c trace.Command) string {
	switch {
	case c.Reply.Message != "":
		return c.Reply.Message
	case c.Name == "publish" && c.Reply.Text == "0":
		return i18n.Text("0 receivers")
	case c.Transaction != nil && !c.Reply.Error:
		return joinCommands(c.Transaction, reply)
	case c.Reply.Nil && slices.Contains(c.Args, "GET"):
		return "free" // SET … GET: the key did not exist
	case c.Reply.Nil:
		return "nil"
	}
	return shorten(c.Reply.Text)
}

func shorten(value string) string {
	value = password.Mask(value) // as in plain
	if utf8.RuneCountInString(value) > longest {
		return string([]rune(value)[:longest-1]) + "…"
	}
	return value
}

// longest is the number of letters of a reply that are drawn.
const longest = 60

// plain returns a text that fits into a timeline: a lock may send anything. It masks passwords, because an address can
// no longer be recognized once the timeline has cut or wrapped it.
func plain(text string) string { return printable.Line(password.Mask(text), 200) }

// seconds formats a number of units; text that is no number stays as it is.
func seconds(n string, unit time.Duration) string {
	count, err := strconv.ParseInt(n, 10, 64)
	if err != nil {
		return n
	}
	return trace.Seconds(time.Duration(count) * unit)
}

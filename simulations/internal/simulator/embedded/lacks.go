package embedded

import (
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"redislocklab/simulations/internal/support/i18n"
)

// A run in which a lock uses a missing feature says nothing about the lock. Print a feature's name with i18n.Lookup.

// lackInCommand returns the command with the option that the embedded Redis lacks, or only imitates; "": there is none. The
// name of the command is in upper case.
func lackInCommand(command string, args []string) string {
	indexOf := func(options ...string) int {
		return slices.IndexFunc(args, func(arg string) bool { return slices.Contains(options, strings.ToUpper(arg)) })
	}
	switch command {
	case "WAIT", "WAITAOF": // miniredis has no replicas, and answers at once
		return command
	case "SET":
		if i := indexOf("IFEQ", "IFNE", "IFDEQ", "IFDNE"); i > 1 {
			return "SET " + strings.ToUpper(args[i])
		}
	case "CLIENT":
		if i := indexOf("TRACKING", "PAUSE", "UNBLOCK", "KILL"); i == 0 {
			return "CLIENT " + strings.ToUpper(args[0])
		}
	case "SUBSCRIBE", "PSUBSCRIBE":
		if slices.ContainsFunc(args, func(channel string) bool { return strings.HasPrefix(channel, "__key") }) {
			return i18n.Mark("keyspace events")
		}
	}
	return ""
}

// refusal finds the errors with which miniredis refuses a part of a command that it knows.
var refusal = regexp.MustCompile(`unknown subcommand|not supported|unsupported condition`)

// lackInError returns what the embedded Redis lacks, if that is why it has answered a command with this error; "": it is not.
func lackInError(command, firstArg, message string) string {
	command = strings.ToUpper(command)
	switch {
	case !refusal.MatchString(message):
		return ""
	case strings.HasPrefix(command, "EVAL"):
		return i18n.Mark("a command of the script")
	case command == "DELEX":
		return i18n.Mark("an option of DELEX")
	}
	return command + " " + strings.ToUpper(firstArg)
}

var (
	// notCode finds the comments and strings of Lua.
	notCode = regexp.MustCompile(`(?s)--\[=*\[.*?\]=*\]|--[^\n]*|\[=*\[.*?\]=*\]|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'`)

	// missingLua finds the libraries, functions and constants that only the Lua of a real server has. Other unknown
	// names are mistakes of the script.
	missingLua = regexp.MustCompile(`(?:^|[^\w.]|\.\.)(cmsgpack\b|struct\.(?:pack|unpack|size)\b` +
		`|bit\.(?:b(?:and|or|xor|not|swap)|(?:l|r|ar)shift|ro[lr]|tobit|tohex)\b|cjson\.(?:null|new|(?:en|de)code_\w+)\b` +
		`|(?:redis|server)\.(?:(?:REDIS|VALKEY|SERVER|REPL)_\w+|acl_check_cmd|breakpoint|debug\b|setresp\(3\)))`)
)

// lackInScript returns what a Lua script uses and the embedded Redis lacks; "": nothing.
func lackInScript(text string) string {
	if strings.HasPrefix(text, "#!") {
		return i18n.Mark("the script header #!lua")
	}
	if found := missingLua.FindStringSubmatch(notCode.ReplaceAllString(text, " ")); found != nil {
		return found[1]
	}
	return ""
}

var observer atomic.Pointer[func(feature string)]

// ObserveLacks makes reportLack call f. It is for a process that judges one lock, and must know of a missing feature even if the
// lock ends the process because of it.
func ObserveLacks(f func(feature string)) { observer.Store(&f) }

// reportLack says that a client has used a feature that the embedded Redis lacks. The client has no reply yet.
func reportLack(feature string) {
	if f := observer.Load(); f != nil {
		(*f)(feature)
	}
}

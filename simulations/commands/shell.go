package commands

import (
	"regexp"
	"strings"

	"redislocklab/simulations/drawing"
)

// plain matches a value that neither a shell nor make changes.
var plain = regexp.MustCompile(`^[\w./:,@%+-]*$`)

// quoteFor returns the value of a variable as it is typed after the caller.
func quoteFor(caller, value string) string {
	if plain.MatchString(value) {
		return value
	}
	value = strings.ReplaceAll(value, "'", `'\''`)
	if caller == "make" {
		value = strings.ReplaceAll(value, "$", "$$")
	}
	return "'" + value + "'"
}

// Fold returns a make command after a label, such as "Again: ". If the line would take more than columns, the last
// variables are on lines of their own. The command can be copied as a whole.
func Fold(columns int, label, command string) string {
	text, line, parts := "", label, variables(command)
	for i, part := range parts {
		end := ` \`
		if i == len(parts)-1 {
			end = ""
		}
		switch {
		case i == 0:
			line += part
		case drawing.Width(line+" "+part+end) > columns:
			text, line = text+line+" \\\n", "    "+part
		default:
			line += " " + part
		}
	}
	return text + line
}

var nextVariable = regexp.MustCompile(` [A-Z_]+=`)

// variables splits a make command before each variable, but not within quotes.
func variables(command string) (parts []string) {
	start := 0
	for _, at := range nextVariable.FindAllStringIndex(command, -1) {
		if strings.Count(strings.ReplaceAll(command[:at[0]], `\'`, ""), "'")%2 == 0 {
			parts, start = append(parts, command[start:at[0]]), at[0]+1
		}
	}
	return append(parts, command[start:])
}

// caller is how the user runs commands: with make, or with the lab's program. Both know the same words.
var caller = "make"

// CallWith sets the program with which the user runs commands: "make", or for example "locklab" or "./lab.exe".
func CallWith(program string) { caller = program }

// CallerVariable is the environment variable with the program of CallWith, for child processes. The Makefile sets it.
const CallerVariable = "LAB_PROGRAM"

// ForCaller replaces make by the caller in the commands of a document. It leaves those that only make has.
func ForCaller(document string) string {
	if caller == "make" {
		return document
	}
	return makeCommand.ReplaceAllStringFunc(document, func(found string) string {
		parts := makeCommand.FindStringSubmatch(found)
		if _, ours := Find(parts[2]); !ours {
			return found
		}
		return parts[1] + caller + " " + parts[2]
	})
}

var makeCommand = regexp.MustCompile("(?m)(`|^ *|: +)make ([a-z-]+)")

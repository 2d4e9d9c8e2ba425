// Package commands lists what the lab can do. table.go has the table: add a command there, its function
// in package lab, and its target in the Makefile. make docs writes simulations/docs/commands.md from the table, and
// "go test ./simulations/internal/ui/commands -update" the files of make help.
//
// # Variables
//
// The name of a variable works in any case, singular or plural, and a misspelled one is an error. Variables that exclude each
// other, such as LOCK and PROGRAM, are refused. In LOCK and JAVA_CP, ~ is the home folder. No message
// shows a value, because it could contain a password.
//
// # Calls by make
//
// The Makefile runs this for each goal, with the variables that the user has typed:
//
//	lab --make GOAL "ALL GOALS" NAME=VALUE...
//
// [MakeCall] turns that into arguments for [Parse]. A typed variable can be meant for another goal or for a program that the
// lab starts, so the lab only notes one that the command does not use, and passes it on in the environment. An exported
// variable counts only under its exact name, and a typed one wins. Under another make, only the exact names count, because
// that make passes on its own variables. The help, the tests and the checks do not start the lab, so they know a name only in
// upper or lower case, and ignore others.
package commands

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/ui/drawing"
)

// Command is one command of the lab, or a target of make that needs no lab.
type Command struct {
	Group     string // heading in the help
	Name      string // first argument of the lab's program; "": make runs other programs
	Target    string // of make; "%" stands for the first argument; "": make has no target
	Args      []Arg  // in order
	Required  int    // number of arguments that must be given
	Endless   bool   // has no time limit
	Busy      string // what the lab does, until it prints something; "": it only reads and writes some files
	OwnScreen bool   // the command controls the screen, so that its output does not pause
	Source    Source // what it needs of the source code
	Examples  []Example
}

// Source is what a command needs of the lab's source code.
type Source int

const (
	NoSource  Source = iota
	AnySource        // it reads files or builds a lock
	Clone            // it also changes files, or tests those that the reader changes
)

// Arg is the variable of make that sets an argument.
type Arg string

const (
	inTarget Arg = "%"             // the argument is part of the target: make stage3
	run      Arg = "RACE SCHEDULE" // one of two variables: see IsSchedule

	// theirs is a lock of the user: the folder of a Go package, or a value of Program or Java.
	theirs Arg = "LOCK PROGRAM JAVA_LOCK JAVA_CP"
)

// variables returns the names of the variables that can set the argument; nil: the target has it.
func (a Arg) variables() []string {
	if a == inTarget {
		return nil
	}
	return strings.Fields(string(a))
}

// Example is one use of a command.
type Example struct {
	Args        []string
	Help        string // one line of the help; "": only the documentation has the example
	Note        string // the same for the documentation, if there is no Help
	WithoutMake string // Markdown: what to type without make, if the command has no Name

	inCourse bool // make help lists it, and not make help-more
}

// All returns all commands in the order of the help.
func All() []Command { return slices.Clone(table) }

// Find returns the command with that name. The word of its make target is a name as well: "stage" is "lesson".
func Find(name string) (Command, bool) {
	i := slices.IndexFunc(table, func(c Command) bool { return c.Name == name })
	if i < 0 {
		i = slices.IndexFunc(table, func(c Command) bool { return strings.TrimSuffix(c.Target, "%") == name })
	}
	if name == "" || i < 0 || table[i].Name == "" {
		return Command{}, false
	}
	return table[i], true
}

// Make returns the line that runs the command name with args: "make replay STAGE=2 SCHEDULE=AAAtBA", or the same for
// another Caller. An empty argument is omitted and has its default value.
func Make(name string, args ...string) string {
	c, _ := Find(name)
	return c.lineFor(caller, args)
}

// MakeExample returns the first example of the command name, as Make does.
func MakeExample(name string) string {
	c, _ := Find(name)
	return c.lineFor(caller, c.Examples[0].Args)
}

// makeLine returns the make command for an example in the documents.
func (c Command) makeLine(args []string) string { return c.lineFor("make", args) }

// lineFor returns "" if make has no target for the command.
func (c Command) lineFor(caller string, args []string) string {
	if c.Target == "" {
		return ""
	}
	target, variables := c.Target, ""
	for i, value := range args {
		assignments := programVariables(caller, value)
		value = quoteFor(caller, value)
		switch names := c.Args[i].variables(); {
		case assignments != "":
			variables += " " + assignments
		case names == nil:
			target = strings.Replace(target, "%", value, 1)
		case value != "" && c.Args[i] == run && IsSchedule(value):
			variables += " " + names[1] + "=" + value
		case value != "":
			variables += " " + names[0] + "=" + value
		}
	}
	return caller + " " + target + variables
}

// List returns the value of a variable that has several words: "owner-only,told".
func List[Word ~string](words []Word) string {
	text := ""
	for i, word := range words {
		if i > 0 {
			text += ","
		}
		text += string(word)
	}
	return text
}

// Stage returns the shortest value of STAGE for a lock: "3" for "stage3_lua", and "try" for "article3/try".
func Stage(lock string) string {
	if rest, found := strings.CutPrefix(lock, "stage"); found {
		return rest[:1]
	}
	return path.Base(lock)
}

// IsSchedule reports whether the argument that names a run is a schedule, and not a race. A schedule begins with a
// process, or with its kind and a colon: "Seq:a1.try,a1.unlock".
func IsSchedule(run string) bool {
	return strings.IndexAny(run, "ABCD") == 0 || strings.Contains(run, ":")
}

// RunVariable returns the name that a command line gives its run: "RACE", "SCHEDULE", or "" if the value has no name.
func RunVariable(words []string) string {
	for _, word := range respell(words) {
		if name := variable(word); slices.Contains(run.variables(), name) {
			return name
		}
	}
	return ""
}

// programLine returns the shortest form of the same command for the lab's program. It returns "" for a target that
// runs other programs, and for an empty argument: PowerShell does not pass one on.
func (c Command) programLine(name string, args []string) string {
	if c.Name == "" || slices.Contains(args, "") {
		return ""
	}
	words := []string{c.Name}
	for _, arg := range args {
		words = append(words, cmp.Or(programVariables(name, arg), arg))
	}
	if target, isNumbered := strings.CutSuffix(c.Target, "%"); isNumbered {
		words = append([]string{target + args[0]}, args[1:]...)
	}
	return name + " " + strings.Join(words, " ")
}

// quoteFor returns the value of a variable as it is typed after the caller.
func quoteFor(caller, value string) string {
	if caller == "make" {
		value = strings.ReplaceAll(value, "$", "$$")
	}
	return powershell.QuoteForUser(value)
}

// Fold returns a make command after a label, such as "Again: ". If the line would take more than columns, the last
// variables are on lines of their own. The command can be copied as a whole. On Windows it stays on one line, because
// PowerShell doesn't continue a line after a backslash.
func Fold(columns int, label, command string) string {
	if powershell.InUse {
		return label + command
	}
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

// ForCaller replaces make by the caller in the commands of a document. It leaves those that only make has. On Windows, it
// also rewrites an indented go command that begins with a variable.
func ForCaller(document string) string {
	if powershell.InUse {
		document = goWithVariable.ReplaceAllStringFunc(document, func(found string) string {
			parts := goWithVariable.FindStringSubmatch(found)
			return "    `" + powershell.WithVariable(parts[1], parts[2], parts[3]) + "`" // inline code is never wrapped
		})
	}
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

var (
	makeCommand    = regexp.MustCompile("(?m)(`|^ *|: +)make ([a-z-]+)")
	goWithVariable = regexp.MustCompile(`(?m)^    ([A-Z_]+)=(\w+) (go .*\S)`)
)

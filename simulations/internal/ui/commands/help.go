package commands

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// Usage returns the help of the lab's program in the language of the output.
func Usage(program string) string {
	examples := help(table, i18n.Lookup, func(c Command, args []string) string { return c.programLine(program, args) })
	text := i18n.Sprintf("usage: %s COMMAND [ARGUMENT]...", program) + "\n\n" + strings.Join(examples, "\n") + "\n"
	for _, paragraph := range []string{i18n.Text(allArguments), i18n.Text(exitStatus)} {
		text += "\n" + drawing.Fill(80, strings.ReplaceAll(paragraph, "locklab", program))
	}
	return strings.TrimSpace(text)
}

const (
	allArguments = `simulations/docs/commands.md lists all arguments. "" stands for the default value. You can also pass ` +
		`an argument by name: locklab judge ./lock FORMAT=json`
	exitStatus = "The exit status is 0 on success; 1 after an error, or if race, explore, judge or exercise finds that a lock " +
		"breaks; 2 if a lock cannot be judged; and 130 after Ctrl-C. A game exits with 0 if the lock breaks, 3 if all processes finish, 4 if none can move, 5 after too many moves, and 6 if the player quits."
)

// makeHelp returns the text of the target "help", with the commands of the course, or of "help-more", with the others. make
// prints it from a file in the folder help, to answer without a build.
func makeHelp(target string, chinese bool) string {
	language := i18n.Message
	if chinese {
		language = func(text string) string { return i18n.Catalogue()[text] }
	}
	listed := All()
	for i, c := range listed {
		listed[i].Examples = slices.DeleteFunc(slices.Clone(c.Examples), func(e Example) bool { return e.inCourse != (target == "help") })
	}
	return strings.Join(help(listed, language, Command.makeLine), "\n") + "\n"
}

// help returns a line for each example that has a help text. commandLine returns "" for an example to omit.
func help(table []Command, language func(string) string, commandLine func(Command, []string) string) (lines []string) {
	const groupWidth, commandWidth = 11, 36
	group := ""
	for _, c := range table {
		for _, example := range c.Examples {
			command := commandLine(c, example.Args)
			if example.Help == "" || command == "" {
				continue
			}
			heading := ""
			if c.Group != group {
				heading, group = language(c.Group), c.Group
			}
			lines = append(lines, drawing.Pad(groupWidth, heading)+drawing.Pad(commandWidth, command+" ")+language(example.Help))
		}
	}
	return lines
}

// arguments names all arguments in their order.
func (c Command) arguments() string {
	switch {
	case !slices.Contains(c.Args, inTarget):
		return c.namedArguments()
	case len(c.Args) == 1:
		return i18n.Text("number")
	}
	return i18n.Sprintf("number, %s", c.namedArguments())
}

// namedArguments names the arguments that variables set.
func (c Command) namedArguments() string {
	var names []string
	for i, arg := range c.Args {
		if arg != inTarget {
			names = append(names, c.argument(i))
		}
	}
	return strings.Join(names, ", ")
}

// anyLock names the variables of the argument theirs.
const anyLock = "LOCK or PROGRAM or JAVA_LOCK with JAVA_CP"

func (c Command) argument(i int) string {
	switch c.Args[i] {
	case inTarget:
		return i18n.Text("number")
	case run:
		return i18n.Text("RACE or SCHEDULE")
	case theirs:
		return i18n.Text(anyLock)
	}
	return string(c.Args[i])
}

// Reference returns a Markdown table of all targets of make, with the variables that each of them reads. It has the first
// example of each command, and those that make help lists. LOCK stands for all variables that can name a lock of the user.
func Reference() string {
	text := i18n.Text("| command | what it does | variables |") + "\n|---|---|---|\n"
	for _, c := range table {
		variables := strings.Replace(c.namedArguments(), i18n.Text(anyLock), "LOCK", 1)
		for i, example := range c.Examples {
			isListed := i == 0 || example.inCourse
			if line := c.makeLine(example.Args); line != "" && isListed {
				text += fmt.Sprintf("| `%s` | %s | %s |\n", line, i18n.Lookup(cmp.Or(example.Help, example.Note)), variables)
			}
		}
	}
	return text
}

// WithoutMake returns a Markdown table of what to type for the targets that do not run the lab's program.
func WithoutMake() string {
	text := i18n.Text("| with make | without make |") + "\n|---|---|\n"
	for _, c := range table {
		for _, example := range c.Examples {
			if example.WithoutMake != "" {
				text += fmt.Sprintf("| `%s` | %s |\n", c.makeLine(example.Args), i18n.Lookup(example.WithoutMake))
			}
		}
	}
	return text
}

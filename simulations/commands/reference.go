package commands

import (
	"cmp"
	"fmt"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

// Reference returns a Markdown table of all targets of make, with the variables that each of them reads. It has the first
// example of each command, and those that make help lists. LOCK stands for all variables that can name a lock of the user.
func Reference() string {
	text := i18n.Text("| command | what it does | variables |") + "\n|---|---|---|\n"
	for _, c := range table {
		variables := strings.Replace(c.namedArguments(), i18n.Text(anyLock), "LOCK", 1)
		for i, example := range c.Examples {
			if line := c.makeLine(example.Args); line != "" && (i == 0 || example.inCourse) {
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

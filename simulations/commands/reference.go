package commands

import (
	"cmp"
	"fmt"

	"redislocklab/simulations/internal/i18n"
)

// Reference returns a Markdown table of all targets of make, with the variables that each of them reads.
func Reference() string {
	text, group := i18n.Text("| command | what it does | variables |")+"\n|---|---|---|\n", ""
	for _, c := range table {
		for i, example := range c.Examples {
			line, variables := c.makeLine(example.Args), ""
			if line == "" {
				continue
			}
			if c.Group != group {
				group = c.Group
				text += fmt.Sprintf("| **%s** |  |  |\n", i18n.Lookup(group))
			}
			if i == 0 {
				variables = c.namedArguments()
			}
			text += fmt.Sprintf("| `%s` | %s | %s |\n", line, i18n.Lookup(cmp.Or(example.Help, example.Note)), variables)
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

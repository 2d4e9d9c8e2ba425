package locktest

import (
	"fmt"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// counted is a message whose wording depends on a number. Both of its formats
// take the same arguments.
type counted struct{ one, many string }

// format returns the translated format that agrees with n.
func (c counted) format(n int) string {
	if n == 1 {
		return i18n.Lookup(c.one)
	}
	return i18n.Lookup(c.many)
}

func countProcesses(n int) string {
	return i18n.Count(n, i18n.Mark("no process"), i18n.Mark("1 process"), i18n.Mark("%d processes"))
}

func countSteps(n int) string {
	steps := counted{i18n.Mark("%s step"), i18n.Mark("%s steps")}
	return fmt.Sprintf(steps.format(n), drawing.Thousands(n))
}

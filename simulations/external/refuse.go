package external

import (
	"fmt"
	"os"
	"regexp"
	"strings"

	"redislocklab/simulations/foreign/standin"
)

// refuse ends this process, which judges the lock, with the reason why that is not possible.
func refuse(reason string, p *process) {
	if stack := goPanic.FindString(p.output.String()); stack != "" { // the parent process looks for the lock in it
		fmt.Fprintf(os.Stderr, "\n%s\n", stack)
	}
	if printed := p.lastOutput(); printed != "" {
		reason += "; its last output: " + strings.Join(strings.Fields(strings.ReplaceAll(printed, "\n", " | ")), " ")
	}
	exit(reason)
}

// goPanic matches the end of the output of a program in Go that has panicked.
var goPanic = regexp.MustCompile(`(?ms)^panic: .*^goroutine \d+ .*`)

const uses = "the program uses "

// RefuseSimulation ends this process, because the program uses a feature that the simulation lacks. See NeedsRealTime.
func RefuseSimulation(feature string) { exit(uses + feature + ", which cannot be simulated") }

// MetLimit reports whether a reason comes from RefuseSimulation.
func MetLimit(reason string) bool { return strings.HasPrefix(reason, uses) }

func exit(reason string) {
	fmt.Fprintf(os.Stderr, "\n%s%s\n", standin.Refused, reason)
	os.Exit(1)
}

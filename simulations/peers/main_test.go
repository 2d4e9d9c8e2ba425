package peers

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// The test binary is the program of make peers, because the simulated clock exists only in a test.
var (
	show = flag.String("show", "", "all: run the races, and print the tables; or the name of a race: print the runs that break in it")
	save = flag.Bool("save", false, "also save the verdicts, for make docs")
)

func TestMain(m *testing.M) {
	examine.Main() // it is also the judge of the adapters
	flag.Parse()
	if err := flag.Set("test.parallel", "8"); err != nil { // races in real time mostly wait
		panic(err)
	}
	screen = os.Stdout
	if *show != "" {
		os.Stdout, _ = os.Open(os.DevNull) // hides the output of the test runner
	}
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	status := m.Run()
	if *show != "" && status != 0 {
		fmt.Fprintln(os.Stderr, "For details: cd simulations/peers && go test -tags long ./...")
	}
	os.Exit(status)
}

var screen *os.File // the real standard output

func TestShow(t *testing.T) {
	i18n.Use(os.Getenv("LAB_LANG"))
	switch *show {
	case "":
		t.Skip("only for make peers")
	case "all":
		if *save {
			saveBlocks(t)
		}
		fmt.Fprintln(screen, libraryTable(false))
		outputs := runGroups(t)
		for _, o := range outputs {
			fmt.Fprintf(screen, "%s\n\n%s\n", i18n.Lookup(o.group.title), o.text)
		}
		if *save && !t.Failed() {
			require.NoError(t, saveVerdicts(root, outputs))
		}
		fmt.Fprintln(screen, i18n.Text("make peers RACE=wait-budget shows the runs that break in a race."))
	default:
		_, err := simulations.FindScenario(*show, simulations.Scenarios())
		if err != nil {
			fmt.Fprintln(screen, err)
			os.Exit(1)
		}
		broken := false
		selected := func(_ column, race string) bool { return race == *show }
		for _, r := range runAll(t, slices.Concat(columns(), programColumns()), selected)[*show] {
			if r.report.Verdict != verdict.Broken {
				continue
			}
			broken = true
			text := i18n.Sprintf("%s on %s: %s", r.race, i18n.Lookup(r.column), r.report.Verdict.Word()) + "\n"
			if l := limitationOf(r.column, r.race); l != nil {
				text += i18n.Sprintf("The library does not promise this. %s.", i18n.Lookup(l.reason)) + "\n"
			}
			fmt.Fprintf(screen, "%s\n%s\n", text, r.report)
		}
		if !broken {
			fmt.Fprintln(screen, i18n.Sprintf("No library breaks in %s.", *show))
		}
	}
}

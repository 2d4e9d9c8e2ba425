package peers

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// The test binary is the program of make peers, because the simulated clock exists only in a test.
var (
	show = flag.String("show", "", "all: run the races, and print the tables; or the name of a race: print the runs that break in it")
	save = flag.Bool("save", false, "also write the tables into the page about other libraries")
)

func TestMain(m *testing.M) {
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
		fmt.Fprintln(os.Stderr, "For details: cd simulations/peers && go test ./...")
	}
	os.Exit(status)
}

var screen *os.File // the real standard output

func TestShow(t *testing.T) {
	translate.Use(os.Getenv("LAB_LANG"))
	switch *show {
	case "":
		t.Skip("only for make peers")
	case "all":
		if *save {
			saveBlocks(t)
		}
		fmt.Fprintln(screen, libraryTable(false))
		for _, o := range runGroups(t) {
			fmt.Fprintf(screen, "%s\n\n%s\n", translate.Text(o.group.title), o.text)
			if *save && !t.Failed() && !o.incomplete {
				require.NoError(t, Save(page, o.group.name, withMarks(o.verdicts).Markdown))
			}
		}
		fmt.Fprintln(screen, translate.Text("make peers RACE=wait-budget shows the runs that break in a race."))
	default:
		_, err := simulations.FindScenario(*show, simulations.Scenarios())
		if err != nil {
			fmt.Fprintln(screen, translate.Lines(err.Error()))
			os.Exit(1)
		}
		broken := false
		selected := func(_ column, race string) bool { return race == *show }
		for _, r := range runAll(t, slices.Concat(columns(), programColumns()), selected)[*show] {
			if r.report.Verdict != verdict.Broken {
				continue
			}
			broken = true
			text := fmt.Sprintf("%s on %s: BROKEN\n", r.race, r.column)
			if l := limitationOf(r.column, r.race); l != nil {
				text += fmt.Sprintf("The library does not promise this. %s.\n", l.reason)
			}
			fmt.Fprint(screen, translate.Lines(fmt.Sprintf("%s\n%s\n", text, r.report)))
		}
		if !broken {
			fmt.Fprintln(screen, translate.Text(fmt.Sprintf("No library breaks in %s.", *show)))
		}
	}
}

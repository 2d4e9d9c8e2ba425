package lab

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/testlevel"
)

var growthRow = regexp.MustCompile(`(?m)^\| ([3-5]) \| ([2-4]) \| (.*) \|$`)

// measuredFaults finds the letters of the faults with which the table was measured, so that a new fault changes no count.
var measuredFaults = regexp.MustCompile("the faults `([a-z]+)`")

// The design page has a copy of what make growth prints, because it takes minutes. This test repeats the explorations that take
// less than a second.
func TestGrowthTableIsUpToDate(t *testing.T) {
	testlevel.Long(t)
	const quick = 1000 // states
	page, err := os.ReadFile("../docs/explorer-design.md")
	require.NoError(t, err)
	measured := measuredFaults.FindStringSubmatch(string(page))
	require.NotNil(t, measured, "the page must name the faults of its table")
	rows, repeated := growthRow.FindAllStringSubmatch(string(page), -1), 0
	require.NotEmpty(t, rows)
	for _, row := range rows {
		stage, _ := strconv.Atoi(row[1])
		actors, _ := strconv.Atoi(row[2])
		for faults, cell := range strings.Split(row[3], " | ") {
			_, states, _ := strings.Cut(cell, " / ")
			if n, err := strconv.Atoi(strings.ReplaceAll(states, ",", "")); err != nil || n > quick {
				continue
			}
			r := explorer.Explore(t, simulations.Stages()[stage-1], explorer.Bounds{Actors: actors, Faults: faults, OnlyFaults: measured[1]})
			require.Equal(t, fmt.Sprintf("%s / %s", drawing.Thousands(r.Schedules), drawing.Thousands(r.States)), cell,
				"stage %d, %d processes, %d faults: run make growth", stage, actors, faults)
			repeated++
		}
	}
	require.Positive(t, repeated)
}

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
)

var growthRow = regexp.MustCompile(`(?m)^\| ([3-5]) \| ([2-4]) \| (.*) \|$`)

// measuredFaults finds the letters of the faults with which the table was measured, so that a new fault changes no count.
var measuredFaults = regexp.MustCompile("the faults `([a-z]+)`")

// The pages have a copy of what make growth prints, because it takes minutes. This test repeats the explorations that take
// less than a second.
func TestGrowthTablesAreUpToDate(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const quick = 1000 // states
	measured := measuredFaults.FindStringSubmatch(readPage(t, "explorer.md"))
	require.NotNil(t, measured, "the page must name the faults of its table")
	rows, repeated := growthRows(t, "explorer.md"), 0
	require.NotEmpty(t, rows)
	require.Equal(t, rows, growthRows(t, "explorer.zh-CN.md"), "the Chinese page has other numbers")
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

func growthRows(t *testing.T, page string) [][]string {
	return growthRow.FindAllStringSubmatch(strings.ReplaceAll(readPage(t, page), "过多", "too many"), -1)
}

func readPage(t *testing.T, page string) string {
	text, err := os.ReadFile("../docs/" + page)
	require.NoError(t, err)
	return string(text)
}

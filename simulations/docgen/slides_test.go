package docgen

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// plannedCommand matches a row of the schedule for 90 minutes, whose second column is a command.
var plannedCommand = regexp.MustCompile("(?m)^\\| \\d+-\\d+ \\| (`make [^`]+`) \\| ")

func TestSlidesFollowThePlan(t *testing.T) {
	for _, ending := range []string{".md", chinese} {
		plan := plannedCommand.FindAllStringSubmatch(readDocument(t, "simulations/docs/workshop"+ending), -1)
		require.NotEmpty(t, plan)
		slides := readDocument(t, "simulations/docs/slides"+ending)
		require.Regexp(t, `^---\s+marp: true\s`, slides, "Marp reads the front matter only at the top")
		for _, row := range plan {
			_, rest, found := strings.Cut(slides, row[1])
			require.True(t, found, "slides%s lacks %s, or has it too early", ending, row[1])
			slides = rest
		}
	}
}

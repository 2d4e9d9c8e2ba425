package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDiffShowsTheIdeaAndNamesTheRest(t *testing.T) {
	for _, c := range []struct{ stage, idea, comment, detail string }{
		{"2", "rand.Text()", "// release reads the key", `"crypto/rand"`},
		{"3", "unlockScript.Run(", "// release compares", `"embed"`},
		{"4", "func (l *Lock) wait(", "// wait sends", "TRYAGAIN"},
		{"5", "func (l *Lock) renewLoop(", "// renewLoop renews", "var notHeldContext"},
	} {
		lab := newLab(t)
		idea, all := lab.run(nil, "diff", c.stage), lab.run(nil, "diff", c.stage, "all")
		require.Less(t, len(idea), len(all))
		require.Contains(t, idea, c.idea)
		require.Contains(t, idea, c.comment)
		require.NotContains(t, idea, c.detail)
		require.Contains(t, idea, "make diff"+c.stage+" SHOW=all")
		require.Contains(t, all, c.idea)
		require.Contains(t, all, c.detail)
		require.NotContains(t, all, "input.go", "only its package name differs")
		require.ErrorContains(t, lab.Run([]string{"diff", c.stage, "al"}, false), "SHOW=all")
	}
}

// Every line of an idea is a whole line of one of the two stages, and fits the screen.
func TestDiffFoldsNoLineOfAnIdea(t *testing.T) {
	for stage, folders := range map[string]string{"2": "stage[12]_*", "3": "stage[23]_*", "4": "stage[34]_*", "5": "stage[45]_*"} {
		lab := newLab(t)
		files, err := filepath.Glob(filepath.Join(lab.Root, folders, "*.*"))
		require.NoError(t, err)
		isWhole := map[string]bool{"…": true}
		for _, file := range files {
			source, err := os.ReadFile(file)
			require.NoError(t, err)
			for line := range strings.Lines(string(source)) {
				isWhole[strings.TrimSpace(line)] = true
			}
		}
		idea := lab.run(nil, "diff", stage)
		requireReadable(t, idea)
		for line := range strings.Lines(idea) {
			if len(line) > 4 && line[:2] == "  " && line[3] == ' ' { // neither a heading nor the last sentence
				require.True(t, isWhole[strings.TrimSpace(line[4:])], "diff%s folds a line: %s", stage, line)
			}
		}
	}
}

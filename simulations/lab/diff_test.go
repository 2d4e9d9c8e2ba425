package lab

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDiffShowsTheIdeaAndNamesTheRest(t *testing.T) {
	for _, c := range []struct{ stage, idea, detail string }{
		{"4", "func (l *Lock) wait(", "TRYAGAIN"},
		{"5", "func (l *Lock) renewLoop(", "var notHeldContext"},
	} {
		lab := newLab(t)
		idea, all := lab.run(nil, "diff", c.stage), lab.run(nil, "diff", c.stage, "all")
		require.Less(t, len(idea), len(all))
		require.Contains(t, idea, c.idea)
		require.NotContains(t, idea, c.detail)
		require.Contains(t, idea, "make diff"+c.stage+" SHOW=all")
		require.Contains(t, all, c.idea)
		require.Contains(t, all, c.detail)
		require.NotContains(t, all, "input.go", "only its package name differs")
		require.ErrorContains(t, lab.Run([]string{"diff", c.stage, "al"}, false), "SHOW=all")
	}
}

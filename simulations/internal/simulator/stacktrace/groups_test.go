package stacktrace

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPassedToGroup(t *testing.T) {
	const (
		guard    = " reflect.Value.Call " + guardPackage + "Guard[...].func1 "
		errgroup = "golang.org/x/sync@v0.22.0/errgroup/errgroup.go"
	)
	creators := map[Frame]bool{
		{Function: "sync.(*WaitGroup).Go"}:                                                    true,
		{Function: "golang.org/x/sync/errgroup.(*Group).TryGo", File: errgroup}:               true,
		{Function: "redislocklab/simulations/judged/a0/p0.(*Group).Go", File: errgroup}:       true,
		{Function: "redislocklab/simulations/judged/a0/p1.(*Group).Go", File: "lock/lock.go"}: false,
	}

	// Each stack lists its functions from the inside out. GO is the group's frame, and a star marks what was passed to it.
	for name, functions := range map[string]string{
		"a function literal": "time.Sleep lock.renew *lock.TryLock.func1 GO",
		"a guarded function": "*lock.renew" + guard + "GO",
		"a guarded group":    "*lock.renew GO" + guard,
		"a call by the lab":  "lock.Unlock *" + labFolder + "/internal/check/contract.inParallel.func1 GO",
		"not begun":          "GO",
	} {
		for creator, isGroup := range creators {
			g, want := Goroutine{CreatedBy: creator}, ""
			for function := range strings.FieldsSeq(functions) {
				function, marked := strings.CutPrefix(function, "*")
				f := Frame{Function: function}
				if function == "GO" {
					f = Frame{Function: creator.Function + ".func1", File: creator.File}
				}
				g.Frames = append(g.Frames, f)
				if marked && isGroup {
					want = function
				}
			}
			passed, found := PassedToGroup(g)
			require.Equal(t, want, passed.Function, "%s, %s", name, creator.Function)
			require.Equal(t, want != "", found)
		}
	}
}

package frames

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/stacktrace"
)

func TestPassedToGroup(t *testing.T) {
	const errgroup = "golang.org/x/sync/errgroup.(*Group)."
	creators := map[string]bool{"sync.(*WaitGroup).Go": true, errgroup + "Go": true, errgroup + "TryGo": true, "lock.New": false}

	// Each stack lists its functions from the inside out. A star marks the one that was passed to Go.
	for name, functions := range map[string]string{
		"a function literal": "time.Sleep lock.renew *lock.TryLock.func1",
		"a guarded function": "*lock.renew reflect.Value.Call " + labFolder + "/foreign/standin.Guard[...].func1",
		"a call by the lab":  "lock.Unlock *" + labFolder + "/contract.inParallel.func1",
		"not begun":          "",
	} {
		for creator, isGroup := range creators {
			g, want := stacktrace.Goroutine{CreatedBy: stacktrace.Frame{Function: creator}}, ""
			for function := range strings.FieldsSeq(functions + " " + creator + ".func1") {
				function, marked := strings.CutPrefix(function, "*")
				g.Frames = append(g.Frames, stacktrace.Frame{Function: function})
				if marked && isGroup {
					want = function
				}
			}
			passed, found := PassedToGroup(g)
			require.Equal(t, want, passed.Function, "%s, %s", name, creator)
			require.Equal(t, want != "", found)
		}
	}
}

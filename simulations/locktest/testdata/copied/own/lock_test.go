package own

import (
	"testing"

	"redislocklab/simulations/locktest"
)

func TestCount(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		run.Process(Count)
		run.Wait()
		run.Errorf("show the timeline")
	})
}

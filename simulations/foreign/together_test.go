package foreign

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// One lock ends the process before its tests begin. The others can be judged only if they are built alone.
func TestProgramWithSeveralLocksMustStart(t *testing.T) {
	testlevel.Long(t)
	lock := func(more string) Lock {
		return Lock{Root: root, Folder: root + "/stage1_setnx", Files: map[string][]byte{"lock.go": []byte(plainLock + more)}}
	}
	correct := lock("")
	for more, together := range map[string]bool{"": true, "\nvar broken = func() int { panic(1) }()\n": false} {
		programs, err := BuildTogether(t.Context(), t.TempDir(), []Lock{correct, lock(more)})
		require.NoError(t, err)
		for _, program := range programs {
			require.Equal(t, together, program.Path != "", more)
		}
	}
}

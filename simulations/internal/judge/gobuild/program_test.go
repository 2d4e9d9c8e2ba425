package gobuild

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// The go command accepts no additional files in the module cache, where the lab may be.
func TestProgramIsOutsideOfTheLab(t *testing.T) {
	testlevel.Long(t)
	for name, files := range map[string]map[string]string{
		"a module": {"go.mod": "module shop\n\ngo 1.26.0\n"}, "no module": nil,
	} {
		env, err := Lock{Root: root, Folder: lockFolder(t, files)}.buildEnv(t.Context(), t.TempDir())
		require.NoError(t, err)
		judge, err := env.judgePackages(t.Context())
		require.NoError(t, err)
		lock, err := env.rebuildAll(t.Context(), judge, 0)
		require.NoError(t, err)
		require.NotEmpty(t, lock.overlay)
		for path := range lock.overlay {
			fromLab, err := filepath.Rel(lock.Root, path)
			require.NoError(t, err)
			require.False(t, filepath.IsLocal(fromLab), "%s: %s", name, path)
		}
	}
}

func packagesOf(t *testing.T, env *buildEnv) *packages {
	judge, err := env.judgePackages(t.Context())
	require.NoError(t, err)
	packages, err := env.packages(t.Context(), judge, 0)
	require.NoError(t, err)
	return packages
}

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

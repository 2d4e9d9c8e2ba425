package foreign

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// The go command accepts no additional files in the module cache, where the lab may be.
func TestProgramIsOutsideOfTheLab(t *testing.T) {
	testlevel.Normal(t)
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

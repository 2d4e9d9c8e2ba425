package trace

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestScriptsAreThoseOfTheLocks(t *testing.T) {
	for want, script := range labScripts {
		text, err := os.ReadFile(filepath.Join("../../../..", script.file))
		require.NoError(t, err)
		require.Equal(t, want, sha(string(text)), "%s has changed: check its meanings, and update labScripts", script.file)
	}
}

func TestEveryScriptOfALockHasMeanings(t *testing.T) {
	for _, pattern := range []string{"../../../../stage*/*.lua", "../../../beyond/*/*.lua"} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Contains(t, labScripts, sha(string(text)), file)
		}
	}
}

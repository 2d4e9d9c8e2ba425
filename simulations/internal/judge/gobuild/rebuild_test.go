//go:build unix

package gobuild

import (
	"go/types"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

func TestRecordedPaths(t *testing.T) {
	one, other, p := Lock{Root: "/one"}, Lock{Root: "/other"}, types.NewPackage("lock", "lock")
	require.Equal(t, one.recordedPath(p, "/one/lock/a.go"), other.recordedPath(p, "/other/lock/a.go"))
	for _, path := range []string{"/one/lock/a.go", "/one2/a.go", "/shop/one/a.go"} {
		require.Equal(t, path, one.RealPaths(one.recordedPath(p, path)))
	}
	p.SetImports([]*types.Package{types.NewPackage("runtime", "runtime")})
	require.Equal(t, "/one/lock/a.go", one.recordedPath(p, "/one/lock/a.go"))
}

// The type checker accepts this file, and the compiler does not.
func TestCompilerErrorHasTheRealPath(t *testing.T) {
	testlevel.Long(t)
	files := map[string][]byte{"lock.go": []byte(plainLock + "\n//go:noinline\nvar x int\n")}
	_, err := Lock{Root: root, Folder: root + "/stage1_setnx/exercise", Files: files}.Build(t.Context(), t.TempDir())
	require.Regexp(t, `^stage1_setnx/exercise/lock.go:\d+.*misplaced compiler directive`, err)
}

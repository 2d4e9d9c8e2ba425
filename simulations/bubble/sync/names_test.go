package sync_test

import (
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// A new version of Go may extend sync. Every exported name and method must exist here, with the same type.
func TestExportsEverythingThatSyncExports(t *testing.T) {
	testlevel.Normal(t)
	compiled, err := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", "sync", "redislocklab/simulations/bubble/sync").Output()
	require.NoError(t, err)
	files := strings.Fields(string(compiled))
	from := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(files[slices.Index(files, path)+1])
	})
	theirs, err := from.Import("sync")
	require.NoError(t, err)
	ours, err := from.Import("redislocklab/simulations/bubble/sync")
	require.NoError(t, err)
	withoutPath := func(*types.Package) string { return "" }
	require.NotEmpty(t, theirs.Scope().Names())
	for _, name := range theirs.Scope().Names() {
		want := theirs.Scope().Lookup(name)
		if !want.Exported() {
			continue
		}
		have := ours.Scope().Lookup(name)
		require.NotNil(t, have, name)
		if _, isType := want.(*types.TypeName); !isType {
			require.Equal(t, types.TypeString(want.Type(), withoutPath), types.TypeString(have.Type(), withoutPath), name)
			continue
		}
		methods := types.NewMethodSet(types.NewPointer(want.Type()))
		for i := range methods.Len() {
			method := methods.At(i).Obj()
			if !method.Exported() {
				continue
			}
			same, _, _ := types.LookupFieldOrMethod(types.NewPointer(have.Type()), true, ours, method.Name())
			require.NotNil(t, same, "%s.%s", name, method.Name())
			require.Equal(t, types.TypeString(method.Type(), withoutPath), types.TypeString(same.Type(), withoutPath), "%s.%s", name, method.Name())
		}
	}
}

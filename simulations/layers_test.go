package simulations_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// layers are the folders in internal, from the bottom up.
var layers = []string{"support", "model", "ui", "simulator", "check", "judge", "course", "cli"}

const lab = "redislocklab/simulations"

// importsByPackage returns the imports of each package in this folder, on any operating system and without its tests.
func importsByPackage(t *testing.T) map[string][]string {
	imports := map[string][]string{}
	require.NoError(t, fs.WalkDir(os.DirFS("."), ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (entry.Name() == "testdata" || strings.HasPrefix(entry.Name(), "exercise")):
			return fs.SkipDir
		case !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
		require.NoError(t, err)
		for _, imported := range parsed.Imports {
			name := path.Join(lab, path.Dir(file))
			imports[name] = append(imports[name], strings.Trim(imported.Path.Value, `"`))
		}
		return nil
	}))
	return imports
}

// dependencies returns all that a package imports, also through others.
func dependencies(imports map[string][]string, name string) []string {
	all := []string{name}
	for i := 0; i < len(all); i++ {
		for _, imported := range imports[all[i]] {
			if !slices.Contains(all, imported) {
				all = append(all, imported)
			}
		}
	}
	return all[1:]
}

// layerOf returns -1 for a package outside of internal.
func layerOf(name string) int {
	return slices.IndexFunc(layers, func(layer string) bool { return strings.HasPrefix(name, lab+"/internal/"+layer+"/") })
}

func TestLayers(t *testing.T) {
	imports := importsByPackage(t)
	require.NotEmpty(t, imports[lab+"/locktest"])
	for name := range imports {
		highest := layerOf(name)
		switch {
		case name == lab+"/locktest": // every project that uses it would have to compile the course and the commands
			highest = slices.Index(layers, "judge")
		case !strings.HasPrefix(name, lab+"/internal"):
			continue
		}
		require.NotEqual(t, -1, highest, "%s is in none of the layers %v", name, layers)
		for _, imported := range dependencies(imports, name) {
			require.LessOrEqual(t, layerOf(imported), highest, "%s depends on %s, which is in a higher layer", name, imported)
		}
	}
}

package docgen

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

// machinery is in the comment of each public package that users are not meant to import.
const machinery = "This package is the lab's own machinery; simulations/README.md names the packages to import."

// importHeadings has the heading under which each map of simulations names the packages to import.
var importHeadings = map[string]string{
	"simulations/README.md":       "## Packages to import\n",
	"simulations/README.zh-CN.md": "## 可以 import 的包\n",
}

func TestEveryFolderIsOnTheMap(t *testing.T) {
	entries, err := os.ReadDir("..")
	require.NoError(t, err)
	packages, err := (&Generator{T: t, Root: "../.."}).packages()
	require.NoError(t, err)
	var folders []string
	for _, entry := range entries {
		if entry.IsDir() && entry.Name() != "internal" && !strings.HasPrefix(entry.Name(), ".") {
			folders = append(folders, entry.Name())
		}
	}
	for _, p := range packages {
		if p.name != "simulations" {
			folders = append(folders, p.name)
		}
	}
	for page := range importHeadings {
		require.Subset(t, links(readDocument(t, page)), folders, page)
	}
}

func TestEveryPublicPackageIsForImportOrMachinery(t *testing.T) {
	comments := publicPackageComments(t)
	require.Contains(t, comments, "world")
	for page, heading := range importHeadings {
		_, section, found := strings.Cut(readDocument(t, page), heading)
		require.True(t, found, "%s has no %q", page, heading)
		section, _, _ = strings.Cut(section, "\n## ")
		for folder, comment := range comments {
			require.NotEqual(t, slices.Contains(links(section), folder), strings.Contains(comment, machinery),
				"either %s names %q for import, or the package comment says: %s", page, folder, machinery)
		}
	}
}

// links returns the targets of the links in a text.
func links(text string) (targets []string) {
	for _, link := range linkTarget.FindAllStringSubmatch(text, -1) {
		targets = append(targets, link[1])
	}
	return targets
}

// publicPackageComments returns the comment of each package under simulations that others can import, by its folder.
// It omits the exercises, and the examples and benchmarks inside peers.
func publicPackageComments(t *testing.T) map[string]string {
	comments := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(".."), ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, folder := entry.Name(), path.Dir(file)
		if entry.IsDir() && (name == "internal" || name == "testdata" || strings.HasPrefix(name, "exercise") || folder == "peers") {
			return fs.SkipDir
		}
		if path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") || strings.HasPrefix(name, "_") {
			return nil
		}
		source, err := parser.ParseFile(token.NewFileSet(), path.Join("..", file), nil, parser.PackageClauseOnly|parser.ParseComments)
		if err == nil && source.Name.Name != "main" {
			comments[folder] += source.Doc.Text()
		}
		return err
	}))
	return comments
}

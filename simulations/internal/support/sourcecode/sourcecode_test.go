package sourcecode

import (
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

const here = "/simulations/internal/support/sourcecode/sourcecode.go"

// module creates a folder with this go.mod.
func module(t *testing.T, folder, text string) string {
	require.NoError(t, os.MkdirAll(folder, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "go.mod"), []byte(text), 0o644))
	return folder
}

func TestFind(t *testing.T) {
	repository, err := filepath.Abs("../../../..")
	require.NoError(t, err)
	clone := module(t, filepath.Join(t.TempDir(), "clone"), "module redislocklab\r\n\r\ngo 1.26.0\r\n")
	inside := module(t, filepath.Join(clone, "simulations", "peers"), "module redislocklab/simulations/peers\n")
	for from, want := range map[string]string{
		".": repository, clone: clone, inside: clone,
		t.TempDir(): repository, module(t, t.TempDir(), "module example.com/shop\n"): repository,
	} {
		root, err := Find(from)
		require.NoError(t, err)
		require.Equal(t, want, root, "from %s", from)
	}
}

// The program may be older than a change of its source folder.
func TestFindWithoutTheSourceFolder(t *testing.T) {
	removed := filepath.Join(t.TempDir(), "removed")
	replaced := module(t, t.TempDir(), "module example.com/shop\n")
	for _, folder := range []string{removed, replaced} {
		_, err := builtFrom(filepath.ToSlash(folder)+here, t.TempDir())
		require.EqualError(t, err, "this command needs the source code of the lab, which is no longer in "+folder+
			": run it in a clone of the repository, or install the program from a new clone")
	}
}

// With -trimpath, the program knows only the path of its module.
func TestFindAfterTrimpath(t *testing.T) {
	repository, err := filepath.Abs("../../../..")
	require.NoError(t, err)
	shop := module(t, t.TempDir(), "module example.com/shop\n\ngo "+runtime.Version()[2:]+"\n\n"+
		"require redislocklab v0.0.0\n\nreplace redislocklab => "+strconv.Quote(repository)+"\n")
	for _, recorded := range []string{"redislocklab", "redislocklab@v0.0.0", "git.example.com/Team/lab@v1.0.0"} {
		root, err := builtFrom(recorded+here, shop)
		require.NoError(t, err)
		require.Equal(t, repository, root)
		_, err = builtFrom(recorded+here, t.TempDir())
		require.Equal(t, errNoSource, err)
	}
}

func TestInModuleCache(t *testing.T) {
	require.True(t, InModuleCache(filepath.FromSlash("/cache/git.example.com/!team/lab@v1.0.0")))
	require.False(t, InModuleCache(filepath.FromSlash("/home/me/redislocklab")))
}

func TestRelative(t *testing.T) {
	folder := t.TempDir()
	shop, link := filepath.Join(folder, "projects", "shop"), filepath.Join(folder, "link")
	file := filepath.Join(shop, "lock", "lock.go")
	require.NoError(t, os.MkdirAll(shop, 0o755))
	check := func(t *testing.T, dir string) {
		require.Equal(t, "lock/lock.go", Relative(dir, file))
		require.Equal(t, "..", Relative(dir, filepath.Dir(shop)))
		require.Equal(t, "/", filepath.ToSlash(Relative(dir, string(filepath.Separator))))
	}
	check(t, shop)
	t.Run("through a link", func(t *testing.T) {
		_ = os.Symlink(shop, link)
		if _, err := os.Readlink(link); err != nil {
			t.Skip("this user can't create symbolic links: ", err)
		}
		check(t, link)
		for _, dir := range []string{shop, link} {
			require.Equal(t, "lock/lock.go", Relative(dir, filepath.Join(link, "lock", "lock.go")))
		}
	})
}

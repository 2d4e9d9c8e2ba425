package peers

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

func TestVersionsAreThoseOfTheModule(t *testing.T) {
	require.Len(t, Versions(), 4)
	for _, version := range Versions() {
		require.Contains(t, goMod, "\tgithub.com/"+version+"\n")
	}
}

func TestPagesNameImportsAndVersions(t *testing.T) {
	for _, language := range []string{".md", ".zh-CN.md"} {
		imports, err := os.ReadFile(documents + "choosing-a-lock" + language)
		require.NoError(t, err)
		versions, err := os.ReadFile(documents + "measurements" + language)
		require.NoError(t, err)
		paths := []string{"go-redsync/redsync/v4/redis/goredis/v9", "redis/rueidis/rueidislock"}
		for _, version := range Versions() {
			require.True(t, strings.Contains(string(versions), version), "measurements%s lacks %s", language, version)
			paths = append(paths, strings.Fields(version)[0])
		}
		for _, path := range paths {
			require.True(t, strings.Contains(string(imports), "`github.com/"+path+"`"), "choosing-a-lock%s lacks %s", language, path)
		}
	}
}

// The version of Redisson is that of its adapters.
func TestVersionOfRedisson(t *testing.T) {
	pom, err := os.ReadFile("../adapters/java/pom.xml")
	require.NoError(t, err)
	require.Regexp(t, `<artifactId>redisson</artifactId>\s*<version>`+regexp.QuoteMeta(redissonVersion)+`</version>`, string(pom))
}

// programFindings refers to lines in the code of the libraries. These lines still have the expected content.
func TestReferencedLinesOfPrograms(t *testing.T) {
	testlevel.Long(t)
	for _, reference := range []struct {
		language *language
		file     string // in the folder of the package that language.installed belongs to
		line     int
		content  string
	}{
		{python, "../redis/lock.py", 220, "uuid4"},
		{python, "../redis/lock.py", 232, "do_acquire"},
		{python, "../redis/lock.py", 248, "nx=True"},
		{python, "../redis/client.py", 346, "Retry("},
		{node, "redlock.js", 282, "Unable to fully release"},
		{node, "redlock.js", 427, "attempts <= retryCount"},
	} {
		text, err := os.ReadFile(filepath.Join(filepath.Dir(reference.language.installed), reference.file))
		if os.IsNotExist(err) {
			t.Skip("make peers installs the libraries")
		}
		require.NoError(t, err)
		require.Contains(t, strings.Split(string(text), "\n")[reference.line-1], reference.content, "%s:%d", reference.file, reference.line)
	}
}

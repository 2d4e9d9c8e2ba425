//go:build unix

package maven

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBuildsOnlyAfterChangeOrFailure(t *testing.T) {
	root := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o700))
	}
	builds := func() int {
		log, _ := os.ReadFile(filepath.Join(root, "log"))
		return strings.Count(string(log), "\n")
	}
	write("bin/javac", "")
	write("bin/mvn", "#!/bin/sh\necho >> ../log; [ ! -e ../broken ]")
	write("java/pom.xml", "")
	t.Setenv("PATH", filepath.Join(root, "bin"))
	p := Project{folder: "java", inputs: []string{"*.lua"}, output: "built"}

	var all sync.WaitGroup
	for range 3 {
		all.Go(func() { assert.NoError(t, p.Build(root)) })
	}
	all.Wait()
	require.Equal(t, 1, builds())

	write("unlock.lua", "")
	write("broken", "")
	require.Error(t, p.Build(root))
	require.NoError(t, os.Remove(filepath.Join(root, "broken")))
	require.NoError(t, p.Build(root))
	require.Equal(t, 3, builds())
}

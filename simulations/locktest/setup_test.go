package locktest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// PowerShell splits an unquoted flag at its first dot. The command also runs in
// each shell that is installed.
func TestCommandThatAddsTheLabWorksAsPrinted(t *testing.T) {
	for _, page := range []string{"doc.go", "../docs/judge-your-lock.md", "../docs/judge-your-lock.zh-CN.md"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		command := string(regexp.MustCompile(`go mod edit .*\S`).Find(text))
		require.Regexp(t, `^go mod edit( '-[^' ]+')+$`, command, page)

		for _, shell := range []string{"sh", "pwsh"} {
			t.Run(filepath.Base(page)+" in "+shell, func(t *testing.T) {
				if _, err := exec.LookPath(shell); err != nil {
					t.Skip("needs ", shell)
				}
				goMod := filepath.Join(t.TempDir(), "go.mod")
				require.NoError(t, os.WriteFile(goMod, []byte("module example.com/shop\n"), 0o600))
				edit := exec.Command(shell, "-c", command)
				edit.Dir = filepath.Dir(goMod)
				output, err := edit.CombinedOutput()
				require.NoError(t, err, string(output))
				edited, err := os.ReadFile(goMod)
				require.NoError(t, err)
				require.Regexp(t, `(?s)require redislocklab v0\.0\.0.*replace redislocklab => \S+/redislocklab`, string(edited))
			})
		}
	}
}

package workshop

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
)

// The commands of the page keep a solution whose starter has changed, and update the other exercises.
func TestUpdateKeepsSolutions(t *testing.T) {
	testlevel.Long(t)
	for _, program := range []string{"git", "sh"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(err)
		}
	}
	for _, page := range []string{"commands.md", "commands.zh-CN.md"} {
		text, err := readText(filepath.Join(root, "simulations", "docs", page))
		require.NoError(t, err)
		update := regexp.MustCompile("(?s)```sh\n(git stash.*?)```").FindSubmatch(text)
		require.NotNil(t, update, page)

		temp := t.TempDir()
		run := func(folder, script string) (string, error) {
			shell := exec.Command("sh", "-ec", script)
			shell.Dir = filepath.Join(temp, folder)
			shell.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + temp, "GIT_CONFIG_NOSYSTEM=1"}
			output, err := shell.CombinedOutput()
			return string(output), err
		}
		must := func(folder, script string) string {
			output, err := run(folder, script)
			require.NoError(t, err, output)
			return output
		}
		const commit = "git add . && git -c user.name=lab -c user.email=lab@example.com commit -qm starters"
		must("", "git init -q lab && cd lab && mkdir solved open && echo old | tee solved/lock.go open/lock.go && "+commit)
		must("", "git clone -q lab clone")
		must("clone", "echo mine > solved/lock.go && echo script > solved/unlock.lua")
		must("lab", "echo new | tee solved/lock.go open/lock.go && "+commit)

		output, err := run("clone", "git pull")
		require.Error(t, err, output)
		must("clone", string(update[1]))
		require.Equal(t, "mine\nscript\nnew\n", must("clone", "cat solved/lock.go solved/unlock.lua open/lock.go"))
		require.Equal(t, " M solved/lock.go\n?? solved/unlock.lua\n", must("clone", "git status --porcelain"))
	}
}

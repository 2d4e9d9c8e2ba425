package workshop

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/testlevel"
)

// releasedLock uses what a lock.go of the first release calls in input.go.
const releasedLock = `package exercise

import (
	"context"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex
	token  string
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if err := checkInput(ctx, l.client, l.name, ttl); err != nil {
		return false, err
	}
	return key(l.name) == "", ErrHeld
}

func (l *Lock) Unlock(ctx context.Context) error {
	if err := checkContext(ctx); err != nil {
		return ErrBusy
	}
	return ErrNotHeld
}

var _ = ErrInvalid
`

// releasedWaitingLock also has what wait.go uses, and calls what wait.go defines.
const releasedWaitingLock = `package exercise

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	name   string
	busy   sync.Mutex
	lease  *lease
	held   bool
}

type lease struct {
	token   string
	ttl     time.Duration
	trouble atomic.Pointer[error]
}

func (l *Lock) acquire(ctx context.Context, attempt attempt) (taken, kept bool, err error) {
	return l.beside(ctx, l.lease, attempt)
}

func (l *Lock) Lock(ctx context.Context) (taken, kept bool, err error) { return l.acquire(ctx, l.wait) }

func (l *Lock) try(context.Context, *lease) (bool, error) { return false, nil }

func (l *Lock) ask(context.Context, *lease, bool) (left time.Duration, err error) { return 0, nil }

func (l *Lock) release(context.Context, *lease) (given int64, err error) { return 0, nil }

func (l *Lock) keys() []string { return nil }
`

// A reader can keep a lock.go that was written for an earlier version of the lab.
func TestReleasedLocksCompileWithTheGivenFiles(t *testing.T) {
	testlevel.Long(t)
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	build := []string{"build", "-overlay", filepath.Join(t.TempDir(), "overlay.json")}
	for _, e := range Exercises() {
		lock := releasedLock
		if e.Number == 5 {
			lock = releasedWaitingLock
		}
		copied := copyWith(t, e, findings.Files{"lock.go": []byte(lock)})
		files, err := e.ReaderFiles(copied)
		require.NoError(t, err)
		for name := range files {
			original, err := filepath.Abs(e.path(root, name))
			require.NoError(t, err)
			overlay.Replace[original] = e.path(copied, name)
		}
		build = append(build, "redislocklab/"+e.Folder)
	}
	text, err := json.Marshal(overlay)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(build[2], text, 0o600))
	output, err := exec.Command("go", build...).CombinedOutput()
	require.NoError(t, err, "%s", output)
}

// Exercise 5 began with a longer lock, whose answers still pass.
func TestAnswersOfTheFirstRelease(t *testing.T) {
	testlevel.Long(t)
	answer, err := readFiles("testdata/released_exercise5", func(string) bool { return true })
	require.NoError(t, err)
	e := Exercises()[4]
	files, err := e.ReaderFiles(copyWith(t, e, answer))
	require.NoError(t, err)
	judged, err := e.Run(t.Context(), root, Request{Files: files})
	require.NoError(t, err)
	require.True(t, judged.Done(), "%s%s%+v", judged.Compiler, judged.Crash, judged.Last())
}

// copyWith returns a copy of the repository that has only the exercise, with the given files.
func copyWith(t *testing.T, e Exercise, files findings.Files) (copied string) {
	copied = t.TempDir()
	starter, err := e.Starter(root)
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(e.path(copied, ""), 0o700))
	maps.Copy(starter, files)
	for name, text := range starter {
		require.NoError(t, os.WriteFile(e.path(copied, name), text, 0o600))
	}
	return copied
}

func TestEarlierStarterIsNoWorkOfTheReader(t *testing.T) {
	for name, number := range map[string]int{"exercise10": 10, "exercise5_with_watchdog": 5} {
		e := All()[number-1]
		earlier, err := os.ReadFile("testdata/released_starters/" + name + ".go.txt")
		require.NoError(t, err)
		for text, isWork := range map[string]bool{string(earlier): false, string(earlier) + "// mine\n": true} {
			files := findings.Files{e.File(): []byte(text), e.File() + ".starter": starter(t, e.Number)}
			copied := copyWith(t, e, files)
			if e.Given != nil && !e.IsHandler() { // the given files of a starter come from that stage
				require.NoError(t, os.CopyFS(filepath.Join(copied, e.From), os.DirFS(filepath.Join(root, e.From))))
			}
			require.Equal(t, !isWork, e.Untouched(copied, files), name)
			changed, err := e.Changed(copied)
			require.NoError(t, err)
			require.Equal(t, isWork, changed, name)
			kept, err := e.Reset(copied)
			require.NoError(t, err)
			require.Equal(t, isWork, len(kept) == 1, name)
		}
	}
}

// Only the task has changed since that starter, so the answers that are tested with today's also stand for work begun with it.
func TestEarlierStarterOf5HasTheSameCode(t *testing.T) {
	earlier, err := os.ReadFile("testdata/released_starters/exercise5_with_watchdog.go.txt")
	require.NoError(t, err)
	require.Equal(t, string(withoutTask(starter(t, 5), nil)), string(withoutTask(earlier, nil)))
}

func TestCarryReplacesAnEarlierStarter(t *testing.T) {
	root, from, to, solved := beforeCarry(t, ownLock)
	earlier, err := os.ReadFile("testdata/released_starters/exercise4.go.txt")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(to.path(root, to.File()), earlier, 0o644))
	require.NoError(t, from.Carry(root, solved, to))
	require.Contains(t, string(filesOf(t, to, root)[to.File()]), "var mine")
}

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
		update := regexp.MustCompile("(?s)`(git pull)`[^#]*```sh\n(git stash.*?)```").FindSubmatch(text)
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
		pull, ifRefused := string(update[1]), string(update[2])

		// Without edits, the first command is enough, and an older stash stays where it is.
		for _, before := range []string{"true", "echo stale | tee solved/lock.go open/lock.go && git stash"} {
			must("clone", before)
			must("lab", "echo more >> open/lock.go && "+commit)
			must("clone", pull)
			require.Equal(t, must("lab", "cat */lock.go"), must("clone", "cat */lock.go"))
		}

		must("clone", "echo mine > solved/lock.go && echo script > solved/unlock.lua")
		must("lab", "echo new | tee solved/lock.go open/lock.go && "+commit)

		output, err := run("clone", pull)
		require.Error(t, err, output)
		must("clone", ifRefused)
		require.Equal(t, "mine\nscript\nnew\n", must("clone", "cat solved/lock.go solved/unlock.lua open/lock.go"))
		require.Equal(t, " M solved/lock.go\n?? solved/unlock.lua\n", must("clone", "git status --porcelain"))
	}
}

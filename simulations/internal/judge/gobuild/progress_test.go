package gobuild

import (
	"context"
	"crypto/rand"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestProgressFollowsTheLog(t *testing.T) {
	for name, test := range map[string]struct {
		writes []string // one each second
		want   []Progress
	}{
		"quick":  {writes: []string{"a\n"}},
		"silent": {writes: []string{"", "", ""}},
		"slow": {
			[]string{"go: downloading m v1.0.0\n", "go: downloading n v2.0.0\n", "a\nexample.com/", "b\n# a\nlock.go:1:1: wrong\n", ""},
			[]Progress{{Module: "n v2.0.0", Number: 2}, {Number: 1, Total: 3}, {Number: 2, Total: 3}, {Number: 2, Total: 3}, {}},
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			var log buildLog
			var got []Progress
			ctx := WithProgress(t.Context(), func(p Progress) { got = append(got, p) })
			stop := log.follow(ctx, func(context.Context) []string { return []string{"example.com/b", "c"} })
			for _, text := range test.writes {
				fmt.Fprint(&log, text)
				time.Sleep(time.Second)
				synctest.Wait()
			}
			stop()
			require.Equal(t, test.want, got, name)
		})
	}
}

// The packages that are counted in advance are those that the go command names, and they are not among its errors.
func TestProgressCountsWhatGoCompiles(t *testing.T) {
	t.Setenv("GOPROXY", "off")
	dir := lockFolder(t, map[string]string{
		"lock.go":  "package lock\n\nimport _ \"lock/in\"\n\nvar _ = missing\n",
		"in/in.go": "package in\n\nconst NotCached = \"" + rand.Text() + "\"\n",
	})
	env, err := Lock{Root: root, Folder: dir}.buildEnv(t.Context(), t.TempDir())
	require.NoError(t, err)
	require.NoError(t, env.writeOverlay())
	args := []string{"build", "-o=" + executable(t.TempDir()), "."}
	stale := env.stale(t.Context(), args[1:])
	require.Equal(t, []string{"lock/in", "lock"}, stale)

	var log buildLog
	build := env.command(t.Context(), args)
	build.Stderr = &log
	require.Error(t, build.Run())
	require.Equal(t, Progress{Number: 2, Total: 2}, log.progress(func() []string { return stale }))
	require.Regexp(t, `^# lock\n.*undefined: missing\n$`, log.messages())
}

package userlock

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/examine"
)

const root = "../../../.."

// The test binary is also the judge of an adapter in Go.
func TestMain(m *testing.M) {
	examine.Main()
	_ = os.Unsetenv("REDIS_URL") // tests use only servers that they start
	os.Exit(m.Run())
}

// tokenLock is correct if its tokens are unique. TOKEN is the expression that creates one.
const tokenLock = `package lock

import (
	"context"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"
	MORE
)

type Lock struct {
	client     redis.UniversalClient
	key, token string
}

func New(client redis.UniversalClient, name string) *Lock { return &Lock{client: client, key: "mine:" + name} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token := fmt.Sprint(TOKEN)
	taken, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
	if taken {
		l.token = token
	}
	return taken, err
}

func (l *Lock) Unlock(ctx context.Context) error {
	return l.client.Eval(ctx, "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0", []string{l.key}, l.token).Err()
}
`

// writeFolder creates a folder with these files.
func writeFolder(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	}
	return dir
}

// listing returns the files below dir with their times.
func listing(t *testing.T, dir string) (all []string) {
	require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		info, noInfo := d.Info()
		all = append(all, path+info.ModTime().String())
		return noInfo
	}))
	return all
}

func lockWithToken(importLine, token string) string {
	return strings.NewReplacer("MORE", importLine, "TOKEN", token).Replace(tokenLock)
}

func conclude(t *testing.T, lock Lock) conclusion.Conclusion {
	judged, err := lock.Run(t.Context(), root, nil)
	require.NoError(t, err)
	return lock.Conclude(judged)
}

func adviceOf(c conclusion.Conclusion) string { return strings.Join(c.Guidance, "\n") }

//go:build unix

package realredis

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// recorder is a test that records Skip and Fatal, and continues.
type recorder struct {
	testing.TB
	skipped, failed string
}

func (r *recorder) Helper()           {}
func (r *recorder) Skip(args ...any)  { r.skipped = fmt.Sprint(args...) }
func (r *recorder) Fatal(args ...any) { r.failed = fmt.Sprint(args...) }

func TestRedisServerIsNotInstalled(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	t.Setenv("REQUIRE_REDIS", "")
	var r recorder
	requireProgram(&r)
	require.Contains(t, r.skipped, "apt-get install redis-server")
	require.Empty(t, r.failed)

	t.Setenv("REQUIRE_REDIS", "1")
	r = recorder{}
	requireProgram(&r)
	require.Contains(t, r.failed, "brew install redis")
	require.Empty(t, r.skipped)
}

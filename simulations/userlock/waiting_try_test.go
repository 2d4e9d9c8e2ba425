package userlock

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

func TestAPassSaysWhetherTryLockWaits(t *testing.T) {
	testlevel.Long(t)
	lock := lockWithToken(`"crypto/rand"`, "rand.Text()")
	for name, test := range map[string]struct {
		before string
		waits  bool
	}{
		"one attempt":            {"", false},
		"sleeps before each one": {"time.Sleep(20 * time.Millisecond)", false},
		"shorter than the lease": {"l.await(ctx, 2)", true},
		"longer than the lease":  {"l.await(ctx, 30)", true},
	} {
		t.Run(name, func(t *testing.T) {
			start := strings.Index(lock, "(bool, error) {") + len("(bool, error) {")
			source := lock[:start] + test.before + "\n" + lock[start:] + `
func (l *Lock) await(ctx context.Context, tries int) {
	for ; tries > 0 && l.client.Exists(ctx, l.key).Val() > 0; tries-- { time.Sleep(time.Second) }
}`
			c := conclude(t, Lock{Folder: "lock", Dir: shopProject(t, map[string]string{"lock/lock.go": source})})
			require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
			require.Equal(t, test.waits, strings.Contains(strings.Join(c.Assumptions, " "), "TryLock waits"))
		})
	}
}

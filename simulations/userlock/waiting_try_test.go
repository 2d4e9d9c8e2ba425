package userlock

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/verdict"
)

func TestAPassSaysWhetherTryLockWaits(t *testing.T) {
	testlevel.Long(t)
	for name, test := range map[string]struct {
		before string
		waits  bool
	}{
		"one attempt":            {"", false},
		"sleeps before each one": {"time.Sleep(20 * time.Millisecond)", false},
		"sleeps through a lease": {"time.Sleep(800 * time.Millisecond)", false},
		"shorter than the lease": {"l.await(ctx, 2)", true},
		"longer than the lease":  {"l.await(ctx, 30)", true},
	} {
		t.Run(name, func(t *testing.T) {
			c := concludeAfter(t, test.before)
			require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
			require.Equal(t, test.waits, strings.Contains(strings.Join(c.Assumptions, " "), "TryLock waits"))
		})
	}
}

func TestTryLockThatBreaksInAfterLongRetriesIsBroken(t *testing.T) {
	testlevel.Long(t)
	for name, then := range map[string]string{
		"goes ahead": "return true, nil",
		"deletes":    "return false, l.client.Del(ctx, l.key).Err()",
	} {
		t.Run(name, func(t *testing.T) {
			c := concludeAfter(t, "if l.await(ctx, 55) { "+then+" }")
			require.Equal(t, verdict.Broken, c.Verdict, c.Compiler+c.Reason)
			require.Equal(t, cause.BreaksIn, c.Violations[0].Cause)
			require.Empty(t, c.Solution(c.Violations[0]), "no lesson is about this")
		})
	}
}

// concludeAfter judges a correct lock whose TryLock starts with the given statement.
func concludeAfter(t *testing.T, statement string) Conclusion {
	lock := lockWithToken(`"crypto/rand"`, "rand.Text()")
	start := strings.Index(lock, "(bool, error) {") + len("(bool, error) {")
	source := lock[:start] + statement + "\n" + lock[start:] + `
func (l *Lock) await(ctx context.Context, tries int) (busy bool) {
	for ; tries > 0 && l.client.Exists(ctx, l.key).Val() > 0; tries-- { time.Sleep(time.Second) }
	return tries == 0
}`
	return conclude(t, Lock{Folder: "lock", Dir: shopProject(t, map[string]string{"lock/lock.go": source})})
}

package userlock

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/support/testlevel"
)

// A lock's package may parse REDIS_URL whenever it is set, so an empty value can make a correct lock panic.
func TestUnusedAddressIsAbsentRatherThanEmpty(t *testing.T) {
	testlevel.Long(t)
	lock := timerLock(t, `"errors"`, `"errors"; "os"`,
		"type Lock struct", `func init() { if _, set := os.LookupEnv("REDIS_URL"); set { panic("it is set") } }; type Lock struct`)
	lock.Schedule = "A"
	require.Empty(t, conclude(t, lock).Crash)

	lock.Exercise = true
	t.Setenv("REDIS_URL", "redis://the-replay-does-not-connect.invalid")
	require.Empty(t, conclude(t, lock).Crash)
}

func TestEveryGoLockButAnExerciseGetsTheAddress(t *testing.T) {
	const address = "REDIS_URL=redis://unused.invalid"
	t.Setenv("REDIS_URL", strings.TrimPrefix(address, "REDIS_URL="))
	environment := func(lock Lock) string {
		child, err := (&executable{named: lock}).command(t.Context(), lock.request())
		require.NoError(t, err)
		return strings.Join(child.Env, "\n")
	}
	for _, lock := range []Lock{{}, {Schedule: "AB"}, {Race: "misdelete", Schedule: "AB"}, {Offline: true}, {Test: "TestMine"}} {
		require.True(t, strings.Contains(environment(lock), address), "%+v", lock)
		require.True(t, strings.Contains(environment(lock), `"Offline":true`), "the database is not reserved: %+v", lock)
	}
	for _, lock := range []Lock{{Checklist: &examine.Checklist{}}, {Exercise: true}} {
		require.False(t, strings.Contains(environment(lock), address), "%+v", lock)
	}
}

func TestResultsMaskThePassword(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("REDIS_URL", "redis://me:open&sesame@unused.invalid")
	for name, token := range map[string]string{
		"dials":    `redis.NewClient(&redis.Options{Addr: address})`,
		"panics":   `func() int { panic(fmt.Errorf("cannot use %q", address)) }()`,
		"crashes":  `func() int { time.AfterFunc(0, func() { panic(address) }); time.Sleep(1); return 0 }()`,
		"prints":   `func() int { for _, r := range address { fmt.Print(string(r)) }; os.Exit(1); return 0 }()`,
		"mistypes": `1 + "redis://me:open&sesame@unused.invalid"`,
	} {
		t.Run(name, func(t *testing.T) {
			source := lockWithToken(`"os"`, token) + `var address = os.Getenv("REDIS_URL")`
			lock := Lock{Folder: writeFolder(t, map[string]string{"lock.go": source}), Schedule: "A"}
			requireMasked := func(text string) {
				require.NotContains(t, text, "sesame")
				require.Contains(t, text, "redis://me:xxxxx@unused.invalid")
			}
			requireMasked(fmt.Sprintf("%+v", conclude(t, lock)))

			lock.Schedule = ""
			var screen strings.Builder
			_, judged, err := lock.Play(t.Context(), root, strings.NewReader("A\n"), &screen, false)
			require.NoError(t, err)
			requireMasked(fmt.Sprintf("%s%+v", &screen, judged))
		})
	}
}

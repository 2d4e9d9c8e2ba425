package userlock

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// A lock's package may parse REDIS_URL whenever it is set, so an empty value can make a correct lock panic.
func TestUnusedAddressIsAbsentRatherThanEmpty(t *testing.T) {
	testlevel.Long(t)
	lock := timerLock(t, `"errors"`, `"errors"; "os"`,
		"type Lock struct", `func init() { if _, set := os.LookupEnv("REDIS_URL"); set { panic("it is set") } }; type Lock struct`)
	lock.Schedule = "A"
	t.Setenv("REDIS_URL", "redis://the-replay-does-not-connect.invalid")
	require.Empty(t, conclude(t, lock).Crash)

	require.NoError(t, os.Unsetenv("REDIS_URL"))
	require.Empty(t, conclude(t, lock).Crash)
}

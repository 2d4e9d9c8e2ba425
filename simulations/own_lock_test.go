package simulations_test

import (
	"os"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	lua "redislocklab/stage3_lua"
)

func TestOwnLock(t *testing.T) {
	mine := locks.Subject{Name: "mine", New: func(client redis.UniversalClient, name string) locks.Locker {
		return lua.New(client, name) // yours; its key is lock:{name}, or mine.Key says which
	}}
	for _, race := range simulations.Scenarios() {
		want := simulations.Expected(race.Name, "stage3") // the stage that yours should match
		report := simulations.Play(t, race, mine)
		require.Equal(t, want, report.Verdict, "%s\n%s", race.Name, report)
	}
	require.Equal(t, verdict.Holds, explorer.Explore(t, mine, explorer.Bounds{Faults: 1}).Verdict)
}

// The documentation of Play contains this test.
func TestPlayDocumentsOwnLock(t *testing.T) {
	test, err := os.ReadFile("own_lock_test.go")
	require.NoError(t, err)
	doc, err := os.ReadFile("simulations.go")
	require.NoError(t, err)
	from := strings.Index(string(test), "func TestOwnLock")
	example := string(test)[from : from+strings.Index(string(test)[from:], "\n}\n")+len("\n}")]
	require.Contains(t, string(doc), "//\t"+strings.ReplaceAll(example, "\n", "\n//\t"))
}

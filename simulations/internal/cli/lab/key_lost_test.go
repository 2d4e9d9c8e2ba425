package lab

import (
	"context"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/locks"
)

// neverTells has a Context that is never cancelled.
type neverTells struct{ locks.Locker }

func (neverTells) Context() context.Context { return context.Background() }

// keyLostOutputs returns what the terminal, the JSON and the page say about key-lost and key-taken on a lock, each as one line.
func keyLostOutputs(t *testing.T, subject locks.Subject) (terminal, json, page string) {
	runner := races.NewSimulation(subject, races.Traits{Renews: []string{"TryLock"}, Notifies: true})
	var found []findings.Finding
	for _, race := range []races.Race{races.KeyLost, races.KeyTaken} {
		found = append(found, findings.Finding{Race: race.Name}.With(runner.Play(t, race)))
	}
	lock := userlock.Lock{Folder: "mine"}
	c := lock.Conclude(findings.Judged{Promises: oracle.Promises(subject), Findings: found}.Printable())

	var asJSON, asPage strings.Builder
	require.NoError(t, writeJSON(&asJSON, lock, c))
	require.NoError(t, newLab(t).lockPage(lock, c).Write(&asPage))
	oneLine := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	return oneLine(judgeText(lock, c, detail{steps: true}, false)), oneLine(asJSON.String()), oneLine(asPage.String())
}

// No lock prevents two holders just after Redis has lost the key.
const claimsTooMuch = "before another process can acquire"

func TestOutputsOfALockThatPassesKeyLost(t *testing.T) {
	terminal, json, page := keyLostOutputs(t, simulations.Stages()[4])
	for _, output := range []string{terminal, json, page} {
		require.NotContains(t, output, claimsTooMuch)
		require.Contains(t, output, "If the key is lost anyway, there can be two holders.")
	}
	require.Contains(t, page, "the holder is told within one and a half leases")
}

func TestOutputsOfALockThatFailsKeyLost(t *testing.T) {
	terminal, json, page := keyLostOutputs(t, locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return neverTells{simulations.Stages()[2].New(client, name)}
	}})
	for _, output := range []string{terminal, json, page} {
		require.NotContains(t, output, claimsTooMuch)
		require.Contains(t, output, "A lost the lock but was not told")
		require.Contains(t, output, "A renewal has succeeded only if the key still had")
	}
	require.Contains(t, terminal, "0s * Redis loses the key -")
	require.Contains(t, json, `"action": "Redis loses the key"`)
	require.Contains(t, page, "At 0s, Redis loses the key.")
	require.Contains(t, terminal, "15s | still working - <- A not told")
	require.Contains(t, json, `"process": "A", "action": "still working"`)
	require.Contains(t, page, "At 15s, A is still in the critical section.")
}

func TestOutputsOfALockThatSkipsKeyLost(t *testing.T) {
	terminal, json, page := keyLostOutputs(t, simulations.Stages()[2])
	require.NotContains(t, terminal, "key-lost", "it lists only the races for which the lock has the methods")
	for _, output := range []string{json, page} {
		require.Contains(t, output, "the race needs a lock that reports a loss")
		require.NotContains(t, output, "If the key is lost anyway")
	}
}

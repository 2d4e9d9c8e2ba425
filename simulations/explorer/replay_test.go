package explorer

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/locks"
)

// A replay does not depend on the earlier ones, and only the first one runs the preflight checks.
func TestReplayerEqualsSingleReplays(t *testing.T) {
	for _, stage := range simulations.Stages() {
		counted, created, withPreflight := stage, 0, 0
		counted.New = func(client redis.UniversalClient, name string) locks.Locker {
			created++
			return stage.New(client, name)
		}
		replayer := NewReplayer(counted)
		bounds := Bounds{Faults: 1}
		for i, schedule := range []string{"A", "AB", "Ar", "AAAAAAAAAAAA", "AtB", "A"} {
			created = 0
			want, wantErr := ReplayPosition(t, stage, bounds, schedule)
			got, err := replayer.Position(t, bounds, schedule)
			require.Equal(t, wantErr, err, "%s %s", stage.Name, schedule)
			require.Equal(t, want.String(), got.String())
			require.Equal(t, want.Steps, got.Steps)
			if i == 0 {
				withPreflight = created
			} else {
				require.Less(t, created, withPreflight, "the preflight checks have created locks again")
			}
		}
	}
}

package explorer

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/support/testlevel"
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
			want, wantErr := NewReplayer(stage).Position(t, bounds, schedule)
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

// A replay knows neither the expiries nor the faults that a game allowed, and must still show the same run.
func TestRandomGamesReplay(t *testing.T) {
	games := testlevel.Choose(1, 60)
	for seed, subject := range slices.Concat(simulations.Stages(), articles.Subjects()) {
		random, replayer := rand.New(rand.NewPCG(uint64(seed), 0)), NewReplayer(subject)
		for range games {
			bounds := Bounds{Actors: 1 + random.IntN(3), Expiries: []int{-1, 1, 2}[random.IntN(3)], Faults: random.IntN(4)}
			played := playAtRandom(t, replayer, bounds, random)
			replayed, err := replayer.report(t, Bounds{Actors: bounds.Actors}, played.Schedule)
			require.NoError(t, err, "%s, %s", subject.Name, bounds)
			require.Equal(t, played.String(), replayed.String(), "%s, %s: %s", subject.Name, bounds, played.Schedule)
		}
	}
}

// playAtRandom returns the position after at most 20 moves. It prefers pauses, because the bounds decide how they end.
func playAtRandom(t *testing.T, replayer *Replayer, bounds Bounds, random *rand.Rand) Position {
	at, err := replayer.Position(t, bounds, "")
	for moves := 0; err == nil && len(at.Steps) > 0 && moves < 20; moves++ {
		steps := at.Steps
		if random.IntN(3) > 0 {
			steps = slices.DeleteFunc(steps, func(step string) bool { return !isPlain(step) && !strings.HasSuffix(step, "s") })
		}
		at, err = replayer.Position(t, bounds, at.Schedule+steps[random.IntN(len(steps))])
	}
	require.NoError(t, err)
	return at
}

func TestPausedProcessResumesAtOnceOnlyIfNothingElseCanHappen(t *testing.T) {
	stage := simulations.Stages()[2]
	_, err := TryReplay(t, stage, Bounds{}, "BcAsA")
	require.NoError(t, err)
	_, err = TryReplay(t, stage, Bounds{}, "AsA")
	require.ErrorContains(t, err, "step 2", "B can start")
	_, err = TryReplay(t, stage, Bounds{}, "BcAsAt")
	require.ErrorContains(t, err, "step 4", "no limit on expiries allows both of the last steps")
	_, err = NewReplayer(stage).Position(t, Bounds{Faults: 2}, "BcAsA")
	require.ErrorContains(t, err, "step 3", "the lease can still expire")
}

package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

// requireReplays runs a command that breaks a lock, and then each replay command that it has printed.
func requireReplays(t *testing.T, lab testLab, want error, command string) (output string) {
	t.Helper()
	lab.out.Reset()
	require.ErrorIs(t, lab.Run(strings.Fields(command), false), want, command)
	output = lab.out.String()
	replays := strings.Split(strings.ReplaceAll(output, "\\\n", ""), "make replay ")[1:]
	require.NotEmpty(t, replays, output)
	for _, rest := range replays {
		args, _, _ := strings.Cut(rest, "\n")
		require.Contains(t, lab.run(nil, strings.Fields("replay "+args)...), ": BROKEN", "%s: %s", command, args)
	}
	return output
}

// The list appears before the lock is built or started, so these locks need not exist.
func TestReplayListsTheRacesAfterAMistypedOne(t *testing.T) {
	for _, lock := range []string{"LOCK=./lock", "PROGRAM=./adapter", "JAVA_LOCK=Adapter"} {
		for _, race := range []string{"RACE=key_lost", "race=gcpause", "RACE=Dead-connection", "RACE=CRASH", "key_lost"} {
			err := newLab(t).Run([]string{"replay", lock, race}, false)
			require.ErrorContains(t, err, "RACE is one of:\n  crash-before-expire\n", "%s %s", lock, race)
			require.ErrorContains(t, err, "\n  key-lost")
		}
	}
}

// A mistyped schedule must get the message about schedules, and a well-formed one works under either name.
func TestReplayRecognizesSchedules(t *testing.T) {
	for _, word := range []string{
		"SCHEDULE=aaatba", "schedules=key_lost", "SCHEDULE=AXB", "AXB", "AAAtBA", "rule:two-names",
		"RACE=AAAtBA", "RACE=AAAtBA+", "RACE=Seq:a1.try,a1.unlock", "RACE=rule:two-names",
	} {
		words := []string{"replay", "LOCK=./lock", word}
		command, values, err := commands.Parse(words)
		require.NoError(t, err)
		args := nameArguments(command, values)
		args.runVariable = commands.RunVariable(words)
		require.True(t, meansSchedule(args), word)
	}
}

func TestSchedulesOfExplorationsReplay(t *testing.T) {
	testlevel.Long(t)
	for _, stage := range []string{"1", "2"} {
		for _, bounds := range []string{"", "ACTORS=3 FAULTS=1", "FAULTS=2"} {
			for _, sample := range []string{"", " SAMPLE=1m"} {
				requireReplays(t, newLab(t), exitStatus(1), "explore "+stage+" "+bounds+sample)
			}
		}
	}
}

func TestSchedulesOfGamesReplay(t *testing.T) {
	requireReplays(t, newLab(t), nil, "play 2 AAAtBsA")
	if !testlevel.IsLong() {
		return
	}
	requireReplays(t, newLab(t), nil, "play 1 AstBkAAA FAULTS=2")
	won := requireReplays(t, newLab(t), nil, "play 2 AAAtBA ACTORS=3")
	require.NotContains(t, won, "make report", "its picture would have two processes")
}

func TestReplaySaysThatTheLockMayHaveChanged(t *testing.T) {
	testlevel.Long(t)
	lab := newLab(t)
	require.Contains(t, lab.run(nil, "replay", "4", "ABtAABBB"), schedule.MayBeOutdated())
	require.ErrorContains(t, lab.Run([]string{"replay", "4", "AstAABABB"}, false), schedule.MayBeOutdated())
	require.NotContains(t, lab.run(nil, "replay", "2", "AAAtBA"), schedule.MayBeOutdated())
	require.NotContains(t, lab.Run([]string{"replay", "2", "A!"}, false).Error(), schedule.MayBeOutdated())
}

func TestReplayOfALockInAFolderSaysThatItMayHaveChanged(t *testing.T) {
	testlevel.Long(t)
	lab := labWithBuiltStages(t)
	require.Contains(t, lab.run(nil, "replay-lock", "stage2_owner_token", "AA"), schedule.MayBeOutdated())
	require.ErrorContains(t, lab.Run([]string{"replay-lock", "stage2_owner_token", "AAAAAAAAAAA"}, false), schedule.MayBeOutdated())
	require.Contains(t, lab.run(nil, "exercise", "3", "AA"), schedule.MayBeOutdated())
	require.Contains(t, lab.run(exitStatus(1), "exercise", "3", "AAAAAA"), schedule.MayBeOutdated())
}

func TestSchedulesOfALockInAFolderReplay(t *testing.T) {
	testlevel.Long(t)
	requireReplays(t, newLab(t), nil, "play LOCK=simulations/articles/exercise_self_compare MOVES=AAtBkAsAAA FAULTS=2")

	lab := labWithBuiltStages(t)
	requireReplays(t, lab, nil, "play LOCK=stage3_lua MOVES=At ACTORS=1 PROMISES=told")
	require.Contains(t, requireReplays(t, lab, nil, "play LOCK=stage2_owner_token MOVES=AAAtBA ACTORS=3"), "ACTORS=3")
	require.Contains(t, requireReplays(t, lab, exitStatus(1), "judge LOCK=stage2_owner_token ACTORS=3 FAULTS=0"), "SCHEDULE=AAAtBA ACTORS=3")
	require.Error(t, lab.Run([]string{"replay", "LOCK=stage3_lua", "SCHEDULE=AB", "ACTORS=1"}, false), "there is no B")
}

func TestReplayNamesTheContextThatUnlockNeeds(t *testing.T) {
	testlevel.Long(t)
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(`package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	key    string
	ctx    context.Context
}

func New(client redis.UniversalClient, name string) *Lock { return &Lock{client: client, key: name} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	l.ctx = ctx
	return l.client.SetNX(ctx, l.key, "held", ttl).Result()
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	for ; ; time.Sleep(ttl / 10) {
		if acquired, err := l.TryLock(ctx, ttl); acquired || err != nil {
			return err
		}
	}
}

func (l *Lock) Unlock(context.Context) error { return l.client.Del(l.ctx, l.key).Err() }
`), 0o644))
	lab := newLab(t)
	require.NoError(t, lab.Run([]string{"replay-lock", folder, "misdelete"}, false))
	require.Contains(t, lab.out.String(), "context.WithoutCancel")
}

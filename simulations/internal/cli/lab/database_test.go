package lab

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/commands"
)

const (
	usersKey      = "customer:4711"
	usersPassword = "open-sesame"
	notEmpty      = "database 3 is not empty"
)

// usersDatabase is the database that REDIS_URL names until the test ends. Its server is a throwaway one.
type usersDatabase struct {
	*redis.Client
	t *testing.T
}

// newUsersDatabase returns a database with these keys. REDIS_URL names a user who has all permissions.
func newUsersDatabase(t *testing.T, keys ...string) usersDatabase {
	testlevel.Long(t)
	server := realredis.Start(t, "--enable-debug-command", "local")
	db := usersDatabase{server.Client(func(o *redis.Options) { o.DB = 3 }), t}
	t.Cleanup(func() { db.Close() })
	db.do("ACL", "SETUSER", "judge", "on", ">"+usersPassword, "~*", "&*", "+@all")
	t.Setenv("REDIS_URL", fmt.Sprintf("redis://judge:%s@%s/3", usersPassword, server.Addr()))
	for _, key := range keys {
		db.do("SET", key, "data")
	}
	return db
}

// do sends a command that must succeed, and returns the reply.
func (db usersDatabase) do(args ...any) any {
	db.t.Helper()
	reply, err := db.Do(db.t.Context(), args...).Result()
	require.NoError(db.t, err, args)
	return reply
}

// calls returns how often the server has run a command, including the calls by scripts.
func (db usersDatabase) calls(command string) (count int) {
	stats, err := db.Info(db.t.Context(), "commandstats").Result()
	require.NoError(db.t, err)
	if _, rest, found := strings.Cut(stats, "cmdstat_"+command+":"); found {
		_, err = fmt.Sscanf(rest, "calls=%d", &count)
		require.NoError(db.t, err)
	}
	return count
}

// refusal returns, on one line, all that a command prints when it must fail.
func (l testLab) refusal(args ...string) string {
	l.T.Helper()
	l.out.Reset()
	err := l.Run(args, false)
	require.Error(l.T, err, "%s: %s", args, l.out)
	return oneLine(l.out.String() + explain(err))
}

func parseResult(t *testing.T, text string) (result jsonResult) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(text), &result), text)
	return result
}

// A build would report the compiler's errors instead, and the program would create its file.
func TestDatabaseWithDataIsRefusedBeforeTheLockRuns(t *testing.T) {
	db := newUsersDatabase(t, usersKey)
	before := db.do("DEBUG", "DIGEST")
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte("package lock\n\nfunc New( {}\n"), 0o600))
	started := filepath.Join(t.TempDir(), "started")

	for _, lock := range []string{folder, commands.Program(fmt.Sprintf("touch %q", started))} {
		for _, args := range [][]string{{"judge", lock}, {"report-lock", lock}, {"replay-lock", lock, "misdelete"}} {
			text := newLab(t).refusal(args...)
			require.Contains(t, text, notEmpty, args)
			require.Regexp(t, "Name an empty database .* or unset REDIS_URL", text, args)
			require.NotContains(t, text, usersKey, args)
			require.NotContains(t, text, usersPassword, args)
			require.NoFileExists(t, started, args)
		}
	}
	require.Equal(t, before, db.do("DEBUG", "DIGEST"))
}

func TestDatabaseWithDataIsJudgedLikeAnInvalidURL(t *testing.T) {
	newUsersDatabase(t, usersKey)
	lab := newLab(t)
	require.Contains(t, oneLine(lab.run(notJudged, "judge", "stage3_lua")), notEmpty)
	judge := func() jsonResult {
		lab.out.Reset()
		require.ErrorIs(t, lab.Run([]string{"judge", "stage3_lua", "FORMAT=json"}, false), notJudged)
		return parseResult(t, lab.out.String())
	}

	refused := judge()
	require.Equal(t, verdict.NotJudged, refused.Verdict)
	require.Contains(t, refused.Reason, notEmpty)
	require.NotContains(t, lab.out.String(), usersKey)
	require.NotContains(t, lab.out.String(), usersPassword)

	t.Setenv("REDIS_URL", "not a URL")
	invalid := judge()
	require.NotEmpty(t, invalid.Advice)
	invalid.Reason = refused.Reason
	require.Equal(t, invalid, refused, "only the reason may differ")
}

func TestDatabaseWithAKeyThatResemblesTheLabsIsRefused(t *testing.T) {
	db := newUsersDatabase(t)
	for _, key := range []string{"collab-documentation:1", "lab-results", "lab-new-order", "lock:{order}"} {
		db.do("SET", key, "data")
		require.Contains(t, newLab(t).refusal("judge", "no-folder"), notEmpty, key)
		require.EqualValues(t, 1, db.do("DEL", key))
	}
}

func TestDatabaseCheckDoesNotGrowWithTheKeys(t *testing.T) {
	db := newUsersDatabase(t)
	scansFor := func(keys int) int {
		db.do("DEBUG", "POPULATE", keys)
		db.do("CONFIG", "RESETSTAT")
		require.Contains(t, newLab(t).refusal("judge", "no-folder"), notEmpty)
		require.Zero(t, db.calls("keys"), "KEYS blocks the server until it has read every key")
		return db.calls("scan")
	}
	few := scansFor(1)
	require.Equal(t, few, scansFor(100_000))
}

func TestDatabaseCheckSaysThatItNeedsScan(t *testing.T) {
	newUsersDatabase(t).do("ACL", "SETUSER", "judge", "-scan")
	text := oneLine(newLab(t).run(notJudged, "judge", "no-folder"))
	require.Regexp(t, "the judge needs SCAN .* NOPERM", text)
	require.NotContains(t, text, usersPassword)
}

func TestDatabaseWithDataDoesNotMatterToOtherCommands(t *testing.T) {
	db := newUsersDatabase(t, usersKey, "lock:{order}")
	before := db.do("DEBUG", "DIGEST")
	for name, test := range map[string]func(t *testing.T){
		"lesson": func(t *testing.T) {
			require.Contains(t, oneLine(newLab(t).run(nil, "lesson", "1")), "on the server at REDIS_URL")
		},
		"next": func(t *testing.T) {
			require.Contains(t, oneLine(newLearner(t, newLab(t)).jump("1")), "on the server at REDIS_URL")
		},
		"race": func(t *testing.T) {
			require.Contains(t, newLab(t).run(nil, "race", "misdelete", "3"), "on the server at REDIS_URL: holds")
		},
		"play": func(t *testing.T) {
			require.Contains(t, newLab(t).run(nil, "play", "2", "AAAtBA"), "owner-only")
			require.Contains(t, labWithBuiltStages(t).run(nil, "play-lock", "stage2_owner_token", "AAAtBA"), "owner-only")
		},
		"replay of a schedule": func(t *testing.T) {
			require.Contains(t, newLab(t).run(nil, "replay", "2", "AAAtBA"), ": BROKEN")
			require.Contains(t, labWithBuiltStages(t).run(nil, "replay-lock", "stage2_owner_token", "AAAtBA"), ": BROKEN")
		},
		"judge's output in the docs": func(t *testing.T) {
			text, err := labWithBuiltStages(t).judgeOutput([]string{"stage2_owner_token"})
			require.NoError(t, err)
			require.Contains(t, text, "BROKEN")
		},
		"exercise of the shop": func(t *testing.T) {
			text, err := newLab(t).starterRun([]string{"9"})
			require.NoError(t, err)
			require.Contains(t, text, "handler.go")
		},
		"exercise of a lock, and compare": func(t *testing.T) {
			lab, e := newLab(t), workshop.Exercises()[0]
			answer, err := e.Solution(lab.Root)
			require.NoError(t, err)
			text, err := lab.compareQuality(e, answer, answer) // it runs the exercise and then judges the folder
			require.NoError(t, err)
			require.NotContains(t, text, "does not pass the exercise")
		},
	} {
		t.Run(name, test)
		require.Equal(t, before, db.do("DEBUG", "DIGEST"), "%s has changed the data", name)
	}
}

// Building every exercise would take minutes. The database is checked before the build, so each run is cancelled there.
func TestDatabaseWithDataStopsNoExercise(t *testing.T) {
	db := newUsersDatabase(t, usersKey)
	root := newLab(t).Root
	for _, e := range workshop.All() {
		for _, request := range []workshop.Request{{}, {Race: e.Race}} {
			ctx, cancel := context.WithCancel(t.Context())
			var steps []string
			_, err := e.Lock(request).Run(ctx, root, func(f findings.Finding) {
				steps = append(steps, f.Step)
				cancel()
			})
			cancel()
			require.Contains(t, steps, userlock.BuildStep, "exercise %d: %v", e.Number, err)
		}
	}
	require.Zero(t, db.calls("scan"))
}

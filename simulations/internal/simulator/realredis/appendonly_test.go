//go:build unix && long

package realredis_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
)

// snapshotServer is a server with a configuration file and without AOF. Its snapshot contains a held lock.
type snapshotServer struct {
	*realredis.Server
	file   string
	client *redis.Client
	holder *fenced.Lock
}

func startSnapshotServer(t *testing.T) *snapshotServer {
	s := &snapshotServer{file: filepath.Join(t.TempDir(), "redis.conf")}
	require.NoError(t, os.WriteFile(s.file, nil, 0o600))
	s.Server = realredis.Start(t, s.file)
	s.client = autoClose(t, redis.NewClient(&redis.Options{Addr: s.Addr()}))
	s.holder = fenced.New(s.client, "order")
	require.True(t, contract.Takes(t, s.holder, time.Hour))
	require.NoError(t, s.client.Save(t.Context()).Err())
	return s
}

// editFile puts the settings from the table at the top of the page into the configuration file.
func (s *snapshotServer) editFile(t *testing.T) {
	settings := documented(t, "`(appendonly \\w+)`") + "\n" + documented(t, "`(appendfsync \\w+)`") + "\n"
	require.NoError(t, os.WriteFile(s.file, []byte(settings), 0o600))
}

// rewriteFile lets Redis store its current settings in the configuration file.
func (s *snapshotServer) rewriteFile(t *testing.T) {
	require.NoError(t, s.run(t, documented(t, "(?s)aof_last_bgrewrite_status.{0,120}?`(CONFIG .*?)`")).Err())
}

// run sends a command as the page prints it.
func (s *snapshotServer) run(t *testing.T, line string) *redis.Cmd {
	var args []any
	for word := range strings.FieldsSeq(line) {
		args = append(args, word)
	}
	return s.client.Do(t.Context(), args...)
}

// turnOnAOF runs the page's commands. isReady repeats the last one and checks the fields that the page names.
func (s *snapshotServer) turnOnAOF(t *testing.T) (isReady func() bool) {
	commands := strings.Split(documented(t, `\n\n((?:    CONFIG SET .*\n)+    INFO.*)`), "\n")
	for _, command := range commands {
		require.NoError(t, s.run(t, command).Err(), command)
	}
	var want []string
	for _, field := range []string{"aof_enabled", "aof_rewrite_in_progress", "aof_rewrite_scheduled", "aof_last_bgrewrite_status"} {
		want = append(want, documented(t, "`("+field+":\\w+)`"))
	}
	return func() bool {
		info, _ := s.run(t, commands[len(commands)-1]).Text()
		return containsAll(info, want...)
	}
}

// crashAndRestart returns when the server has loaded its data again.
func (s *snapshotServer) crashAndRestart(t *testing.T) {
	s.Kill()
	s.Restart()
	require.Eventually(t, func() bool { return s.client.DBSize(t.Context()).Err() == nil }, limit, tick)
}

// nextToken acquires and releases another lock, and returns its fencing token.
func (s *snapshotServer) nextToken(t *testing.T) int64 {
	lock := fenced.New(s.client, "invoice")
	require.True(t, contract.Takes(t, lock, time.Hour))
	token := lock.FencingToken()
	require.NoError(t, lock.Unlock(t.Context()))
	return token
}

func containsAll(text string, parts ...string) bool {
	for _, part := range parts {
		if !strings.Contains(text, part) {
			return false
		}
	}
	return true
}

func TestDocumentedSwitchToAOFKeepsLocksAndCounters(t *testing.T) {
	t.Parallel()
	for name, makePermanent := range map[string]func(*snapshotServer, *testing.T){
		"rewritten file": (*snapshotServer).rewriteFile,
		"edited file":    (*snapshotServer).editFile,
	} {
		t.Run(name, func(t *testing.T) {
			s, ctx := startSnapshotServer(t), t.Context()
			// Each key takes 200 ms to save, as if there were many, so a crash without the wait would come too early.
			require.NoError(t, s.client.ConfigSet(ctx, "rdb-key-save-delay", "200000").Err())
			require.Eventually(t, s.turnOnAOF(t), limit, tick)
			makePermanent(s, t)
			token := s.nextToken(t) // the snapshot doesn't have this one
			s.crashAndRestart(t)

			require.False(t, contract.Takes(t, fenced.New(s.client, "order"), time.Hour), "the lock has a second holder")
			require.NoError(t, s.holder.Unlock(ctx))
			require.Equal(t, token+1, s.nextToken(t))
			require.Equal(t, "always", s.client.ConfigGet(ctx, "appendfsync").Val()["appendfsync"])
		})
	}
}

func TestDocumentedEditOfTheFileAloneLosesLocksAndCounters(t *testing.T) {
	t.Parallel()
	for name, edits := range map[string]bool{"edited": true, "not edited": false} {
		t.Run(name, func(t *testing.T) {
			s := startSnapshotServer(t)
			token := s.nextToken(t)
			require.NoError(t, s.client.Save(t.Context()).Err()) // as a clean shutdown does
			if edits {
				s.editFile(t)
			}
			s.crashAndRestart(t)

			second := fenced.New(s.client, "order")
			require.Equal(t, edits, contract.Takes(t, second, time.Hour), "whether the lock has a second holder")
			require.Equal(t, edits, s.nextToken(t) == token, "whether a fencing token is issued twice")
			if edits {
				require.NoError(t, second.Unlock(t.Context()))
				require.ErrorIs(t, s.holder.Unlock(t.Context()), fenced.ErrNotHeld)
			} else {
				require.NoError(t, s.holder.Unlock(t.Context()))
			}
		})
	}
}

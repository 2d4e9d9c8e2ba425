package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// withChanges returns the flag with which go build sees changed files. Each change is an old and a new text.
func withChanges(t *testing.T, changes map[string][2]string) string {
	replaced := map[string]string{}
	for name, change := range changes {
		path, err := filepath.Abs(filepath.Join("../..", name))
		require.NoError(t, err)
		source, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Contains(t, string(source), change[0], name)
		replaced[path] = filepath.Join(t.TempDir(), filepath.Base(name))
		require.NoError(t, os.WriteFile(replaced[path], []byte(strings.Replace(string(source), change[0], change[1], 1)), 0o644))
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replaced})
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "overlay.json")
	require.NoError(t, os.WriteFile(path, overlay, 0o644))
	return "-overlay=" + path
}

// Participants break stages on purpose. A lesson must not explain a run that did not happen.
func TestChangedStagesAreNoticed(t *testing.T) {
	testlevel.Long(t)
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	run := program(t, t.TempDir(), root, withChanges(t, map[string][2]string{
		"stage1_setnx/lock.go":       {`"held", ttl)`, `"held", 0)`},
		"stage2_owner_token/lock.go": {"owner, err := l.client.Get(", "panic(0)\n\towner, err := l.client.Get("},
		"stage3_lua/lock.go":         {"return owner == token, err", "return owner != \"\", err"},
		"stage4_blocking/unlock.lua": {"if redis.call('GET', KEYS[1]) == ARGV[1] then", "if true then"},
		"stage5_renewal/extend.lua":  {"return redis.call('PEXPIRE', KEYS[1], ARGV[2])", "return 1"},
	}))
	for _, c := range []struct{ command, expected, folder string }{
		{"lesson 0", "holds", "stage3_lua"},
		{"lesson 1", "holds", "stage1_setnx"},
		{"lesson 2 change", "BROKEN  owner-only", "stage1_setnx"}, // without a TTL, it holds
		{"lesson 3", "BROKEN  owner-only", "stage2_owner_token"},  // it breaks, but in another way
		{"lesson 5 more", "holds", "stage5_renewal"},
	} {
		output, status := run(root, strings.Fields(c.command)...)
		require.Equal(t, 1, status, output)
		require.Contains(t, output, "Expected:  "+c.expected+"\n")
		require.Contains(t, output, c.folder, "how to restore it")
		require.NotContains(t, output, "-> renewed", "a changed script may mean something else")
		require.NotContains(t, output, "Next:", "the lesson")
	}

	output, status := run(root, "matrix", "4")
	require.Equal(t, 1, status, output)
	require.Regexp(t, `\nmisdelete +BROKEN\n +\^+\n`, output)
	require.Regexp(t, `\noverrun +BROKEN\npartition`, output, "this one is expected")
	output, status = run(root, "matrix", "fenced")
	require.Zero(t, status, output)
}

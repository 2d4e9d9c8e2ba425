package peers

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// The adapters that judge-your-lock.md and package userlock name work with make judge. The verdicts on redislock
// equal the saved ones.
func TestAdapters(t *testing.T) {
	testlevel.Long(t)
	saved := readSaved(t, root).Find("redislock default").Races
	for _, name := range []string{"redislock", "acquire"} {
		judged, err := userlock.Lock{Folder: "simulations/peers/adapters/" + name}.Run(t.Context(), "../..", func(findings.Finding) {})
		require.NoError(t, err)
		require.True(t, judged.Ran(), "%+v", judged)
		for _, f := range judged.Findings {
			if f.Checked != nil {
				require.Equal(t, verdict.Holds, f.Verdict, f.Story)
			}
			if want, found := saved[f.Step]; found && name == "redislock" {
				require.Equal(t, want, f.Verdict, f.Step)
			}
		}
	}
}

// The manual prints this adapter, so it must pass, and its TryLock must not wait.
func TestPrintedAdapter(t *testing.T) {
	testlevel.Long(t)
	lock := userlock.Lock{
		Folder: "simulations/peers/adapters/testdata/redsync", Bounds: userlock.DefaultBounds(), Length: userlock.DefaultLength(), Offline: true,
	}
	judged, err := lock.Run(t.Context(), "../..", nil)
	require.NoError(t, err)
	c := lock.Conclude(judged)
	require.Equal(t, verdict.Holds, c.Verdict, c.Compiler+c.Reason)
	require.NotContains(t, strings.Join(c.Assumptions, " "), "TryLock waits")
}

// Readers copy these adapters, so they must not keep a lock from an earlier run, which makes the judge restart them.
func TestProgramAdaptersGetNoWarning(t *testing.T) {
	testlevel.Long(t)
	folder, err := os.Getwd()
	require.NoError(t, err)
	for _, c := range programColumns() {
		if c.program.language == java { // these take minutes; package external judges two of them
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			c.program.start(t, t) // installs the library, or skips the test
			ctx, cancel := context.WithCancelCause(t.Context())
			defer cancel(nil)
			lock := userlock.Lock{Program: c.program.command, Dir: folder, Bounds: userlock.DefaultBounds(), Length: userlock.DefaultLength()}
			judged, err := lock.Run(ctx, root, func(f findings.Finding) {
				if f.Cause == cause.SlowProgram {
					cancel(errors.New(f.Step))
				}
			})
			require.NoError(t, errors.Join(context.Cause(ctx), err))
			require.True(t, judged.Ran(), judged.Reason+judged.Crash)
		})
	}
}

package lab

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/report"
	"redislocklab/simulations/userlock"
)

// The page about a lock opens with its violation, and shows the lines that cause it.
func TestReportLock(t *testing.T) {
	testlevel.Long(t)
	page := func(folder string) report.Page {
		lab := labWithBuiltStages(t)
		lock, err := parseLock(arguments{lock: folder, actors: "2", expiries: "1", faults: "0"})
		require.NoError(t, err)
		judged, err := lab.runLock(lock)
		require.NoError(t, err)
		page := lab.lockPage(lock, judged.Conclude(lock))
		require.NoError(t, page.Write(new(bytes.Buffer)))
		return page
	}

	broken := page("stage2_owner_token")
	require.Equal(t, "stage2_owner_token: BROKEN: owner-only (two holders)", broken.Title)
	require.Contains(t, strings.Join(broken.Summary, "\n"), "make stage3")
	require.Len(t, broken.Highlights, 1)
	require.Equal(t, "schedule=AAAtBA&lock=stage2_owner_token", broken.Highlights[0].Address())
	require.Equal(t, "release", broken.Highlights[0].Runs[0].Functions()[0].Name)

	holds := page("stage3_lua")
	require.Equal(t, "stage3_lua: holds", holds.Title)
	require.Empty(t, holds.Highlights)
	require.Regexp(t, `Tested: [1-9]\d* races\.`, holds.Summary[2])
	require.NotEmpty(t, holds.Runs())

	panics := page(brokenAtOnce(t))
	require.Contains(t, panics.Title, "BROKEN: sound")
	require.Len(t, panics.Notes, 1)
	require.Contains(t, panics.Notes[0], "no locks today")
}

// Stage 3 holds in long-work only because its work is short.
func TestReportComparesAWatchdogWithStage5(t *testing.T) {
	run := simulations.Play(t, simulations.Scenarios()[1], simulations.Stages()[0]) // any run with a violation
	judged := userlock.Judged{
		Renews: []string{"TryLock"}, Promises: []judge.Invariant{judge.OwnerOnly},
		Findings: []userlock.Finding{{Race: "long-work", Verdict: run.Verdict, Invariant: judge.OwnerOnly, Run: &run}},
	}
	lock := userlock.Lock{Folder: "mine"}
	page := newLab(t).lockPage(lock, judged.Conclude(lock))
	require.Equal(t, "stage5_renewal", page.Highlights[0].Runs[1].Lock)
}

// brokenAtOnce returns the folder of a lock that panics in every call.
func brokenAtOnce(t *testing.T) string {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(`package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct{}

func New(redis.UniversalClient, string) *Lock { return &Lock{} }

func (*Lock) TryLock(context.Context, time.Duration) (bool, error) { panic("no locks today") }

func (*Lock) Unlock(context.Context) error { return nil }
`), 0o644))
	return folder
}

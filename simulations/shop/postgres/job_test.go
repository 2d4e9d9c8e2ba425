//go:build unix

package postgres

import (
	"database/sql"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// jobFaults says what happens to the first instance, which has begun to build the report, and what follows from it.
var jobFaults = []struct {
	name               string
	starts, deliveries int
	happen             func(s *jobService, first *exec.Cmd)
}{
	{"no fault", 1, 1, func(s *jobService, first *exec.Cmd) {
		require.True(s.t, s.callOnce(), "busy is not done")
		s.build.answer()
		s.deliver.answer()
		require.NoError(s.t, first.Wait())
	}},
	{"killed before the delivery", 2, 1, func(s *jobService, first *exec.Cmd) {
		require.NoError(s.t, first.Process.Kill())
		require.Error(s.t, first.Wait())
		s.deliver.answer()
	}},
	{"killed after the delivery", 2, 2, func(s *jobService, first *exec.Cmd) {
		s.build.answer()
		s.deliver.await()
		require.NoError(s.t, first.Process.Kill())
		require.Error(s.t, first.Wait())
	}},
	{"the connection to the receiver breaks", 2, 2, func(s *jobService, first *exec.Cmd) {
		s.build.answer()
		s.deliver.breakConnection()
		s.awaitError(first)
	}},
	{"the connection to PostgreSQL breaks", 2, 2, func(s *jobService, first *exec.Cmd) {
		defer s.blockRecord()()
		pgtest.Exec(s.t, s.pool, "SELECT pg_terminate_backend(pid) FROM ("+pgtest.Blocked+") AS blocked", s.application)
		s.awaitError(first)
	}},
	{"Redis is killed", 2, 1, func(s *jobService, first *exec.Cmd) {
		s.redis.Kill()
		s.redis.Restart()
		s.awaitError(first) // the watchdog stops the work
		s.deliver.answer()
	}},
	{"cancelled before the delivery", 2, 1, func(s *jobService, first *exec.Cmd) {
		require.NoError(s.t, first.Process.Signal(syscall.SIGTERM))
		s.awaitError(first)
		s.deliver.answer()
	}},
	{"cancelled while it stores the record", 1, 1, func(s *jobService, first *exec.Cmd) {
		unblock := s.blockRecord()
		require.NoError(s.t, first.Process.Signal(syscall.SIGTERM))
		time.Sleep(time.Second) // a job that gives up has time to do so
		unblock()
		require.NoError(s.t, first.Wait())
	}},
}

// TestJobOnRealServers runs the answer to exercise 16, with a process for each call.
func TestJobOnRealServers(t *testing.T) {
	switch {
	case buyOf == nil:
		runWithExercises(t, ".answer")
		return
	case os.Getenv(jobReceiver) != "":
		runInstance(t)
		return
	}
	pg := pgtest.Start(t)
	for i, fault := range jobFaults {
		t.Run(fault.name, func(t *testing.T) {
			t.Parallel()
			s := newJobService(t, pg, fmt.Sprint("instances", i))
			first := s.startInstance()
			s.build.await()
			fault.happen(s, first)
			s.callUntilDone()

			require.Len(t, s.build.received(), fault.starts)
			require.Equal(t, slices.Repeat([]string{reportPeriod}, fault.deliveries), s.deliver.received(),
				"a receiver can recognize a second report by its key")
		})
	}
}

// The lesson's advice for a job that only writes to the database. It needs no lock.
func TestJobWithItsRecordInOneTransaction(t *testing.T) {
	schema := pgtest.Start(t).NewSchema(t)
	pool := schema.Open(t, "job")
	pgtest.Exec(t, pool, createReports)
	pgtest.Exec(t, pool, "CREATE TABLE totals (period text)")
	work := func() *sql.Tx {
		tx, err := pool.BeginTx(t.Context(), nil)
		require.NoError(t, err)
		_, err = tx.Exec("INSERT INTO totals VALUES ($1)", reportPeriod)
		require.NoError(t, err)
		return tx
	}
	record := func(tx *sql.Tx) error {
		_, err := tx.Exec("INSERT INTO reports VALUES ($1)", reportPeriod)
		return err
	}
	interrupted, first, second := work(), work(), work()
	require.NoError(t, record(interrupted))
	require.NoError(t, interrupted.Rollback())

	require.NoError(t, record(first))
	rejected := make(chan error, 1)
	go func() { rejected <- record(second) }()
	pgtest.Await(t, pool, 1, pgtest.Blocked, "job")
	require.NoError(t, first.Commit())
	require.Error(t, <-rejected)
	require.Error(t, second.Commit())
	require.Len(t, pgtest.Column[string](t, pool, "SELECT period FROM totals"), 1)
}

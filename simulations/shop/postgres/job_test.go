//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
	renewal "redislocklab/stage5_renewal"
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

// The statements of shop.Reports.
const (
	createReports = `CREATE TABLE reports (period text PRIMARY KEY)`
	isReportDone  = `SELECT EXISTS (SELECT FROM reports WHERE period = $1)`
	markReport    = `INSERT INTO reports (period) VALUES ($1) ON CONFLICT DO NOTHING`
)

const reportPeriod = "2026-03-01T09"

// The environment of an instance has the addresses of its servers.
const (
	jobDatabase = "JOB_DATABASE"
	jobRedis    = "JOB_REDIS"
	jobReceiver = "JOB_RECEIVER"
)

// exitBusy is the exit code of an instance that has found the lock held.
const exitBusy = 10

// runInstance is the process of an instance. It calls the answer once, and fails if that returns an error. SIGTERM cancels
// the call.
func runInstance(t *testing.T) {
	ctx, stop := signal.NotifyContext(t.Context(), syscall.SIGTERM)
	defer stop()
	pool, err := sql.Open("pgx", os.Getenv(jobDatabase))
	require.NoError(t, err)
	defer pool.Close()
	client := redis.NewClient(&redis.Options{Addr: os.Getenv(jobRedis), DialTimeout: limit, ReadTimeout: limit})
	defer client.Close()

	reports := realReports{pool, os.Getenv(jobReceiver)}
	err = buyOf[16].(shopcheck.Job)(ctx, client, reports, reportPeriod)
	if errors.Is(err, renewal.ErrNotAcquired) {
		os.Exit(exitBusy)
	}
	require.NoError(t, err)
}

// realReports is shop.Reports with PostgreSQL and an HTTP server.
type realReports struct {
	pool     *sql.DB
	receiver string
}

// Send makes two requests. The first stands for building the report, so that the test decides how long that takes.
func (r realReports) Send(ctx context.Context, period string) error {
	if err := r.post(ctx, "/build", period); err != nil {
		return err
	}
	return r.post(ctx, "/deliver", period)
}

func (r realReports) post(ctx context.Context, path, period string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, r.receiver+path, nil)
	if err != nil {
		return err
	}
	request.Header.Set("Idempotency-Key", period)
	request.Close = true // on a reused connection, net/http would itself repeat a request with this header
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("the receiver has answered %s", response.Status)
	}
	return nil
}

func (r realReports) IsDone(ctx context.Context, period string) (done bool, err error) {
	err = r.pool.QueryRowContext(ctx, isReportDone, period).Scan(&done)
	return done, err
}

func (r realReports) MarkDone(ctx context.Context, period string) error {
	_, err := r.pool.ExecContext(ctx, markReport, period)
	return err
}

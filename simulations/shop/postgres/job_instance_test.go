//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
	renewal "redislocklab/stage5_renewal"
)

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

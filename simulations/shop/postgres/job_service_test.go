//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// jobService has the servers that the instances of one test share.
type jobService struct {
	t           *testing.T
	pool        *sql.DB
	redis       *realredis.Server
	application string // of the instances, in pg_stat_activity
	environment []string

	build, deliver *endpoint // of the receiver
}

func newJobService(t *testing.T, pg *pgtest.Server, application string) *jobService {
	schema := pg.NewSchema(t)
	s := &jobService{
		t: t, pool: schema.Open(t, "test"), redis: realredis.Start(t), application: application,
		build: newEndpoint(t), deliver: newEndpoint(t),
	}
	pgtest.Exec(t, s.pool, createReports)

	mux := http.NewServeMux()
	mux.Handle("POST /build", s.build)
	mux.Handle("POST /deliver", s.deliver)
	receiver := httptest.NewServer(mux)
	t.Cleanup(receiver.Close)
	s.environment = append(os.Environ(),
		jobDatabase+"="+schema.URL(application), jobRedis+"="+s.redis.Addr(), jobReceiver+"="+receiver.URL)
	return s
}

// startInstance starts a process that calls the job once. It is killed if it hangs.
func (s *jobService) startInstance() *exec.Cmd {
	ctx, cancel := context.WithTimeout(s.t.Context(), limit)
	s.t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, os.Args[0], "-test.run=^TestJobOnRealServers$")
	cmd.Env = s.environment
	require.NoError(s.t, cmd.Start())
	return cmd
}

// awaitError requires that the job of an instance returns an error by itself.
func (s *jobService) awaitError(instance *exec.Cmd) {
	require.Error(s.t, instance.Wait())
	require.Equal(s.t, 1, instance.ProcessState.ExitCode())
}

// callOnce calls the job, which must succeed unless the lock is held.
func (s *jobService) callOnce() (busy bool) {
	instance := s.startInstance()
	err := instance.Wait()
	if instance.ProcessState.ExitCode() == exitBusy {
		return true
	}
	require.NoError(s.t, err)
	return false
}

// callUntilDone is the scheduler, with a second in place of a minute. It makes one more call after the first success.
func (s *jobService) callUntilDone() {
	for end := time.Now().Add(limit); s.callOnce(); time.Sleep(time.Second) {
		require.True(s.t, time.Now().Before(end), "no instance has completed the report")
	}
	require.True(s.t, s.isDone(), "the job has returned nil without a record")
	require.False(s.t, s.callOnce())
}

func (s *jobService) isDone() bool {
	return pgtest.Column[bool](s.t, s.pool, isReportDone, reportPeriod)[0]
}

// blockRecord lets the first report go out, and returns while its MarkDone waits for a lock of PostgreSQL.
func (s *jobService) blockRecord() (unblock func()) {
	tx, err := s.pool.BeginTx(s.t.Context(), nil)
	require.NoError(s.t, err)
	_, err = tx.Exec("LOCK TABLE reports IN SHARE MODE")
	require.NoError(s.t, err)
	s.build.answer()
	s.deliver.answer()
	pgtest.Await(s.t, s.pool, 1, pgtest.Blocked, s.application)
	return func() { require.NoError(s.t, tx.Rollback()) }
}

// endpoint records the idempotency keys of its requests. The first request waits until the test answers it or breaks its
// connection.
type endpoint struct {
	t       *testing.T
	arrived chan struct{}
	answers chan bool

	mu   sync.Mutex
	keys []string
}

func newEndpoint(t *testing.T) *endpoint {
	return &endpoint{t: t, arrived: make(chan struct{}), answers: make(chan bool, 1)}
}

func (e *endpoint) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	e.mu.Lock()
	e.keys = append(e.keys, r.Header.Get("Idempotency-Key"))
	first := len(e.keys) == 1
	e.mu.Unlock()
	if !first {
		return
	}
	close(e.arrived)
	select {
	case answered := <-e.answers:
		if !answered {
			panic(http.ErrAbortHandler)
		}
	case <-r.Context().Done():
	}
}

func (e *endpoint) answer()          { e.answers <- true }
func (e *endpoint) breakConnection() { e.answers <- false }

// await returns when the first request has arrived.
func (e *endpoint) await() {
	select {
	case <-e.arrived:
	case <-time.After(limit):
		e.t.Fatal("no request has arrived")
	}
}

func (e *endpoint) received() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.keys
}

//go:build unix

package main

import (
	"crypto/rand"
	"database/sql"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// TestMain turns the test binary into the server for launch.
func TestMain(m *testing.M) {
	if os.Getenv("RUN_AS_SERVER") == "1" {
		main()
		return
	}
	m.Run()
}

// process is the server as a user runs it.
type process struct {
	*exec.Cmd
	name   string // of its connections
	output io.Reader
}

// launch starts a process that ends with t. options are added to its DATABASE_URL.
func launch(t *testing.T, s pgtest.Schema, options string) process {
	p := process{Cmd: exec.CommandContext(t.Context(), os.Args[0], "127.0.0.1:0"), name: rand.Text()}
	p.Env = []string{"RUN_AS_SERVER=1", "DATABASE_URL=" + s.URL(p.name) + options}
	p.Stderr = t.Output()
	var err error
	p.output, err = p.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, p.Start())
	t.Cleanup(func() { _ = p.Wait() })
	return p
}

// awaitURL returns when the process listens.
func (p process) awaitURL(t *testing.T) string {
	var address string
	_, err := fmt.Fscanf(p.output, "listening on %s\n", &address)
	require.NoError(t, err, "the process has exited")
	return "http://" + address
}

// stall begins a sale of event 1, and leaves its transaction open.
func stall(t *testing.T, db *sql.DB) *sql.Tx {
	tx, err := db.BeginTx(t.Context(), nil)
	require.NoError(t, err)
	_, err = tx.Exec("INSERT INTO tickets VALUES (1, 0); UPDATE events SET stock = stock - 1 WHERE id = 1")
	require.NoError(t, err)
	return tx
}

// orderInBackground returns a channel that receives the status of an order for event 1.
func orderInBackground(t *testing.T, url string, buyer int) <-chan int {
	status := make(chan int, 1)
	go func() { status <- order(t, url, 1, buyer) }()
	return status
}

func TestProcessesStartTogether(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	for _, isolation := range []string{"read%20committed", "serializable"} {
		t.Run(isolation, func(t *testing.T) {
			s := pg.NewSchema(t)
			db := s.Open(t, "test")

			// An uncommitted table holds all processes back, so that they continue at the same moment.
			barrier, err := db.BeginTx(t.Context(), nil)
			require.NoError(t, err)
			_, err = barrier.Exec("CREATE TABLE events ()")
			require.NoError(t, err)
			var processes [4]process
			for i := range processes {
				processes[i] = launch(t, s, "&default_transaction_isolation="+isolation)
				pgtest.Await(t, db, 1, pgtest.Blocked, processes[i].name)
			}
			require.NoError(t, barrier.Rollback())

			for buyer, p := range processes {
				require.Equal(t, http.StatusCreated, order(t, p.awaitURL(t), 1, buyer))
			}
			launch(t, s, "").awaitURL(t) // a later start keeps the data
			requireData(t, db, 6, 0, 1, 2, 3)
		})
	}
}

func TestStalledTransactionBlocksOnlyItsEvent(t *testing.T) {
	t.Parallel()
	s := pgtest.Start(t).NewSchema(t)
	_, db := newInstance(t, s)
	pgtest.Exec(t, db, "INSERT INTO events VALUES (2, 10)")
	stalled := stall(t, db)

	p := launch(t, s, "")
	url := p.awaitURL(t)
	var buyers sync.WaitGroup
	for buyer := range 5 * poolSize { // buyer 0 waits for the unique key, and the others for the stock
		buyers.Go(func() { assert.Equal(t, http.StatusServiceUnavailable, order(t, url, 1, buyer)) })
	}
	defer buyers.Wait()
	pgtest.Await(t, db, perEvent, pgtest.Blocked, p.name)
	for buyer := range 10 {
		require.Equal(t, http.StatusCreated, order(t, url, 2, buyer))
		blocked := pgtest.Column[int](t, db, pgtest.Blocked, p.name)
		require.Less(t, len(blocked), poolSize, "event 1 has all connections")
	}
	buyers.Wait()

	require.NoError(t, stalled.Rollback())
	require.Equal(t, http.StatusCreated, order(t, url, 1, 0))
}

// A stopped process can enforce no deadline.
func TestDatabaseEndsTheTransactionOfAPausedProcess(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	for name, getsRow := range map[string]bool{"waits": false, "holds": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := pg.NewSchema(t)
			other, db := newInstance(t, s)
			p := launch(t, s, "")
			url, stalled := p.awaitURL(t), stall(t, db)
			status := orderInBackground(t, url, 7)
			pgtest.Await(t, db, 1, pgtest.Blocked, p.name)

			require.NoError(t, p.Process.Signal(syscall.SIGSTOP))
			_, err := syscall.Wait4(p.Process.Pid, nil, syscall.WUNTRACED, nil)
			require.NoError(t, err)
			if getsRow {
				require.NoError(t, stalled.Rollback())
			}
			const ended = "SELECT 1 WHERE NOT EXISTS (SELECT FROM pg_stat_activity WHERE application_name = $1 AND backend_xid IS NOT NULL)"
			pgtest.Await(t, db, 1, ended, p.name)
			if !getsRow {
				require.NoError(t, stalled.Rollback())
			}
			require.Equal(t, http.StatusCreated, order(t, other, 1, 8))

			require.NoError(t, p.Process.Signal(syscall.SIGCONT))
			require.Equal(t, http.StatusServiceUnavailable, <-status)
			require.Equal(t, http.StatusCreated, order(t, url, 1, 7))
			requireData(t, db, 8, 7, 8)
		})
	}
}

func TestShutdownFinishesRunningOrders(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	for _, signal := range []os.Signal{os.Interrupt, syscall.SIGTERM} {
		t.Run(signal.String(), func(t *testing.T) {
			s := pg.NewSchema(t)
			p, db := launch(t, s, ""), s.Open(t, "test")
			url := p.awaitURL(t)
			stalled := stall(t, db)
			status := orderInBackground(t, url, 7)
			pgtest.Await(t, db, 1, pgtest.Blocked, p.name)

			idle := idleConnection(t, url)
			require.NoError(t, p.Process.Signal(signal))
			_, _ = io.Copy(io.Discard, idle) // until the shutdown closes it

			require.NoError(t, stalled.Rollback())
			require.Equal(t, http.StatusCreated, <-status)
			require.NoError(t, p.Wait())
			requireData(t, db, 9, 7)
		})
	}
}

// idleConnection returns a connection on which the server has answered a request.
func idleConnection(t *testing.T, url string) net.Conn {
	conn, err := net.Dial("tcp", strings.TrimPrefix(url, "http://"))
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	fmt.Fprint(conn, "GET / HTTP/1.1\r\nHost: shop\r\n\r\n")
	_, err = conn.Read(make([]byte, 1))
	require.NoError(t, err)
	return conn
}

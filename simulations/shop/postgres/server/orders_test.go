//go:build unix

package main

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

// newInstance starts an instance of the service with a pool of its own.
func newInstance(t *testing.T, s pgtest.Schema) (url string, db *sql.DB) {
	db = s.Open(t, "server")
	_, err := db.Exec(schema)
	require.NoError(t, err)
	server := httptest.NewServer(newHandler(db))
	t.Cleanup(server.Close)
	return server.URL, db
}

// order returns the status of a request. Any goroutine can call it.
func order(t *testing.T, url string, event, buyer any) int {
	request, err := http.NewRequest(http.MethodPut, fmt.Sprintf("%s/events/%v/tickets/%v", url, event, buyer), nil)
	if !assert.NoError(t, err) {
		return 0
	}
	response, err := http.DefaultClient.Do(request)
	if !assert.NoError(t, err) {
		return 0
	}
	defer response.Body.Close()
	return response.StatusCode
}

func requireData(t *testing.T, db *sql.DB, stock int, buyers ...int) {
	t.Helper()
	require.Equal(t, []int{stock}, pgtest.Column[int](t, db, "SELECT stock FROM events"))
	require.ElementsMatch(t, buyers, pgtest.Column[int](t, db, "SELECT buyer FROM tickets"))
}

func TestFiftyBuyersClickTwice(t *testing.T) {
	s := pgtest.Start(t).NewSchema(t)
	first, db := newInstance(t, s)
	second, _ := newInstance(t, s)

	var statuses [50][2]int
	var clicks sync.WaitGroup
	for buyer := range statuses {
		clicks.Go(func() { statuses[buyer][0] = order(t, first, 1, buyer) })
		clicks.Go(func() { statuses[buyer][1] = order(t, second, 1, buyer) })
	}
	clicks.Wait()

	var owners []int
	for buyer, both := range statuses {
		want := []int{http.StatusConflict, http.StatusConflict}
		if slices.Contains(both[:], http.StatusCreated) {
			want = []int{http.StatusCreated, http.StatusOK}
			owners = append(owners, buyer)
		}
		require.ElementsMatch(t, want, both, "buyer %d", buyer)
	}
	require.Len(t, owners, 10)
	require.Equal(t, http.StatusOK, order(t, first, 1, owners[0]), "after the last sale")
	requireData(t, db, 0, owners...)
}

func TestFailedOrdersChangeNothing(t *testing.T) {
	server, db := newInstance(t, pgtest.Start(t).NewSchema(t))
	require.Equal(t, http.StatusBadRequest, order(t, server, "concert", 7))
	require.Equal(t, http.StatusBadRequest, order(t, server, 1, "Ann"))
	require.Equal(t, http.StatusConflict, order(t, server, 2, 7), "an unknown event")

	for step, constraint := range map[string]string{
		"insert": "CHECK (buyer <> 7)",
		"commit": "FOREIGN KEY (buyer) REFERENCES events INITIALLY DEFERRED",
	} {
		pgtest.Exec(t, db, "ALTER TABLE tickets ADD CONSTRAINT fails "+constraint)
		require.Equal(t, http.StatusServiceUnavailable, order(t, server, 1, 7), step)
		pgtest.Exec(t, db, "ALTER TABLE tickets DROP CONSTRAINT fails")
	}
	requireData(t, db, 10)

	require.Equal(t, http.StatusCreated, order(t, server, 1, 7))
	requireData(t, db, 9, 7)
}

// requireStandby makes each commit wait for the standby with that name, or for none if the name is empty.
func requireStandby(t *testing.T, db *sql.DB, name string) {
	pgtest.Exec(t, db, "ALTER SYSTEM SET synchronous_standby_names = '"+name+"'")
	pgtest.Exec(t, db, "SELECT pg_reload_conf()")
	pgtest.Await(t, db, 1, "SELECT 1 WHERE current_setting('synchronous_standby_names') = $1", name)
	pgtest.Exec(t, db, "CHECKPOINT") // the checkpointer puts this setting into effect
}

// If the commit were cancelled, the repeat would confirm a ticket that only the primary has.
func TestNoTicketIsConfirmedBeforeTheStandbyHasIt(t *testing.T) {
	t.Parallel()
	url, db := newInstance(t, pgtest.Start(t).NewSchema(t))
	requireStandby(t, db, "unreachable")

	ctx, cancel := context.WithCancel(t.Context())
	first := make(chan int, 1)
	go func() {
		status, err := sell(ctx, db, 1, 7)
		assert.NoError(t, err)
		first <- status
	}()
	pgtest.Await(t, db, 1, "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
	cancel()
	assert.Equal(t, http.StatusServiceUnavailable, order(t, url, 1, 7))

	requireStandby(t, db, "")
	require.Equal(t, http.StatusCreated, <-first)
	require.Equal(t, http.StatusOK, order(t, url, 1, 7))
	requireData(t, db, 9, 7)
}

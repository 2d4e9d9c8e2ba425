//go:build unix

package main

import (
	"context"
	"database/sql"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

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

//go:build unix

package pgtest

import (
	"crypto/rand"
	"database/sql"
	"fmt"
	"strings"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/stretchr/testify/require"
)

// Schema is a namespace for tables, so that several tests can share a server.
type Schema struct {
	server *Server
	name   string
}

// NewSchema creates an empty schema.
func (s *Server) NewSchema(t *testing.T) Schema {
	schema := Schema{s, "test_" + strings.ToLower(rand.Text())}
	db := schema.Open(t, "setup")
	defer db.Close()
	Exec(t, db, "CREATE SCHEMA "+schema.name)
	return schema
}

// URL returns the address of the schema. Its connections have this application_name in pg_stat_activity.
func (s Schema) URL(application string) string {
	const url = "postgres://postgres:%s@127.0.0.1:%d/postgres?sslmode=disable&search_path=%s&application_name=%s"
	return fmt.Sprintf(url, s.server.password, s.server.port, s.name, application)
}

// Open returns a pool for URL that is closed with t.
func (s Schema) Open(t *testing.T, application string) *sql.DB {
	db, err := sql.Open("pgx", s.URL(application))
	require.NoError(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// Exec executes a statement that must succeed.
func Exec(t *testing.T, db *sql.DB, statement string, args ...any) {
	t.Helper()
	_, err := db.Exec(statement, args...)
	require.NoError(t, err, statement)
}

// Column returns the result of a query that has one column.
func Column[T any](t *testing.T, db *sql.DB, query string, args ...any) (values []T) {
	t.Helper()
	rows, err := db.Query(query, args...)
	require.NoError(t, err, query)
	defer rows.Close()
	for rows.Next() {
		var value T
		require.NoError(t, rows.Scan(&value))
		values = append(values, value)
	}
	require.NoError(t, rows.Err())
	return values
}

// Await returns when a query has at least n rows.
func Await(t *testing.T, db *sql.DB, n int, query string, args ...any) {
	t.Helper()
	for end := time.Now().Add(time.Minute); len(Column[any](t, db, query, args...)) < n; time.Sleep(5 * time.Millisecond) {
		require.True(t, time.Now().Before(end), "timed out waiting for %d rows of %s", n, query)
	}
}

// Blocked selects the connections of the application $1 that wait for a lock.
const Blocked = "SELECT pid FROM pg_stat_activity WHERE application_name = $1 AND wait_event_type = 'Lock'"

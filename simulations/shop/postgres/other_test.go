//go:build !unix

package postgres

import "testing"

func TestNeedsUnix(t *testing.T) { t.Skip("starting PostgreSQL and Redis needs a Unix system") }

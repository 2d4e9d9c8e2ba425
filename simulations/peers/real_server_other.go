//go:build !unix

package peers

import (
	"testing"
	"time"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
)

func startServer(t *testing.T, _ world.Scenario) (lease time.Duration, server realredis.Redis) {
	t.Skip("redis-server needs a Unix system")
	return lease, server
}

func (c column) runOnServer(t *testing.T, race world.Scenario) (r verdict.Report) {
	startServer(t, race)
	return r
}

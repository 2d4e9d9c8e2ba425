package appcheck

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
	lua "redislocklab/stage3_lua"
	renewal "redislocklab/stage5_renewal"
)

const ttl = 10 * time.Second

// database has the last ticket.
type database struct{ left, sold, newest int64 }

func (d *database) read(ctx context.Context) int64 {
	Step(ctx, "read")
	StepResult(ctx, fmt.Sprint(d.left))
	return d.left
}

func (d *database) write(ctx context.Context, left int64) {
	Step(ctx, "write")
	d.left, d.sold = left, d.sold+1
}

type handler func(ctx context.Context, client *redis.Client, db *database)

func sell(ctx context.Context, _ *redis.Client, db *database) {
	if left := db.read(ctx); left > 0 {
		db.write(ctx, left-1)
	}
}

func sellSlowly(ctx context.Context, _ *redis.Client, db *database) {
	if left := db.read(ctx); left > 0 {
		time.Sleep(3*ttl + time.Second)
		db.write(ctx, left-1)
	}
}

func withStage3(work handler) handler {
	return func(ctx context.Context, client *redis.Client, db *database) {
		lock := lua.New(client, "ticket")
		if taken, _ := lock.TryLock(ctx, ttl); taken {
			defer lock.Unlock(ctx)
			work(ctx, client, db)
		}
	}
}

func locked(ctx context.Context, client *redis.Client, name string, work func()) {
	lock := renewal.New(client, name)
	if lock.Lock(ctx, ttl) == nil {
		defer lock.Unlock(ctx)
		work()
	}
}

func withStage5(work handler) handler {
	return func(ctx context.Context, client *redis.Client, db *database) {
		locked(ctx, client, "ticket", func() { work(ctx, client, db) })
	}
}

func withToken(onReads bool) handler {
	return func(ctx context.Context, client *redis.Client, db *database) {
		lock := fenced.New(client, "ticket")
		if lock.Lock(ctx, ttl) != nil {
			return
		}
		defer lock.Unlock(ctx)
		token, left := lock.FencingToken(), db.read(ctx)
		if onReads {
			db.newest = max(db.newest, token)
		}
		Step(ctx, "write")
		if left > 0 && token >= db.newest {
			db.left, db.sold, db.newest = left-1, db.sold+1, token
		}
	}
}

// lastTicket lets several buyers call a handler.
func lastTicket(buyers int, buy handler) Program {
	return func(run *Run) {
		db := &database{left: 1}
		for range buyers {
			run.Process(func(ctx context.Context, client *redis.Client) { buy(ctx, client, db) })
		}
		run.Wait()
		if db.sold > 1 {
			run.Fail("oversold")
		}
	}
}

// handlers lists whether each handler oversells: without a fault, with an expiry, and with a failover.
var handlers = []struct {
	name  string
	fails [3]bool
	buy   handler
}{
	{"no lock", [3]bool{true, true, true}, sell},
	{"read before the lock", [3]bool{true, true, true}, func(ctx context.Context, client *redis.Client, db *database) {
		if left := db.read(ctx); left > 0 {
			locked(ctx, client, "ticket", func() { db.write(ctx, left-1) })
		}
	}},
	{"unlock before the write", [3]bool{true, true, true}, func(ctx context.Context, client *redis.Client, db *database) {
		var left int64
		if locked(ctx, client, "ticket", func() { left = db.read(ctx) }); left > 0 {
			db.write(ctx, left-1)
		}
	}},
	{"lock of the buyer", [3]bool{true, true, true}, func(ctx context.Context, client *redis.Client, db *database) {
		locked(ctx, client, processOf(ctx).Name, func() { sell(ctx, client, db) })
	}},
	{"stage 3", [3]bool{false, true, true}, withStage3(sell)},
	{"stage 5", [3]bool{false, true, true}, withStage5(sell)},
	{"token on writes", [3]bool{false, true, true}, withToken(false)},
	{"token on reads and writes", [3]bool{false, false, true}, withToken(true)},
	{"conditional update", [3]bool{}, func(ctx context.Context, _ *redis.Client, db *database) {
		Step(ctx, "update")
		if db.left > 0 {
			db.left, db.sold = db.left-1, db.sold+1
		}
	}},
}

// within returns bounds with two preemptions, and one fault if there are kinds.
func within(expiries int, kinds faults.Kinds) Bounds {
	b := DefaultBounds()
	b.Expiries, b.Delays, b.Preemptions = expiries, expiries, 2
	if kinds != 0 {
		b.Faults, b.Kinds = 1, kinds
	}
	return b
}

// explore requires a complete exploration, and that the schedule of a failure repeats exactly its run.
func explore(t *testing.T, program Program, bounds Bounds) Result {
	t.Helper()
	result, err := Explore(t, program, bounds)
	require.NoError(t, err)
	require.False(t, result.Stopped)
	if result.Failure != "" {
		again, err := Replay(t, program, bounds, result.Schedule)
		require.NoError(t, err)
		require.Equal(t, result.Failure, again.Failure)
		require.Equal(t, timeline(result), timeline(again))
	}
	return result
}

func timeline(r Result) string { return drawing.Rows(r.Trace, 100) }

func TestHandlers(t *testing.T) {
	for _, h := range handlers {
		for i, bounds := range []Bounds{within(0, 0), within(1, 0), within(0, faults.KindFailover)} {
			t.Run(h.name+"/"+bounds.String(), func(t *testing.T) {
				if h.name != "stage 3" {
					testlevel.Long(t)
				}
				result := explore(t, lastTicket(2, h.buy), bounds)
				require.Equal(t, h.fails[i], result.Failure != "", timeline(result))
				require.False(t, result.Random)
			})
		}
	}
}

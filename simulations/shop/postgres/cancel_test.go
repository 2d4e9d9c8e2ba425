//go:build unix

package postgres

import (
	"context"
	"crypto/rand"
	"database/sql"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

func TestHandlersWhenARequestEnds(t *testing.T) {
	t.Parallel()
	pg := pgtest.Start(t)
	for _, h := range shopcheck.Handlers() {
		t.Run(h.Name, func(t *testing.T) { endRequests(t, pg, h) })
	}
}

// endRequests checks that the end of a request stops every wait for the database, but not a commit.
func endRequests(t *testing.T, pg *pgtest.Server, h shopcheck.Handler) {
	t.Parallel()
	t.Run("slow commit", func(t *testing.T) {
		damage, ann := cancelDuringCommit(t, pg, h, time.Second)
		require.NoError(t, ann, "the handler has not waited for its commit")
		if h.Name != "no-lock" {
			require.Empty(t, damage)
		}
	})
	t.Run("reply of Redis", func(t *testing.T) { cancelAfterReply(t, pg, h) })
	if h.StockInRedis { // its only statement is its commit
		return
	}
	for name, block := range obstacles {
		t.Run(name, func(t *testing.T) { endAtDeadline(t, pg, h, block) })
	}
}

// This shows that cancelDuringCommit finds the bug that shop.Transact prevents.
func TestInterruptedCommitSellsTwice(t *testing.T) {
	t.Parallel()
	h := handler("interrupted", func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
		return shop.SellWithLock(ctx, client, shopcheck.Plain(interruptibleDB{db, ctx}), order)
	})
	damage, ann := cancelDuringCommit(t, pgtest.Start(t), h, limit)
	require.Error(t, ann)
	require.NotEmpty(t, damage)
}

// interruptibleDB commits with the context of the request.
type interruptibleDB struct {
	shop.GuardedDB
	request context.Context
}

func (d interruptibleDB) Transaction(_ context.Context, work func(shop.GuardedTx) error) error {
	return d.GuardedDB.Transaction(d.request, work)
}

// slowCommit makes the commit of Ann's ticket wait while the table disk is locked. Like a write to a real disk, that
// wait cannot be cancelled.
const slowCommit = `
CREATE TABLE disk ();
CREATE FUNCTION flush() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
	LOOP
		BEGIN
			LOCK TABLE disk;
			RETURN NULL;
		EXCEPTION WHEN query_canceled THEN
		END;
	END LOOP;
END $$;
CREATE CONSTRAINT TRIGGER flush AFTER INSERT ON tickets INITIALLY DEFERRED
FOR EACH ROW WHEN (NEW.buyer = 'Ann') EXECUTE FUNCTION flush()`

// cancelDuringCommit cancels Ann's request while the last ticket is being committed, and lets Bob order. The commit
// ends when Bob has ended or waits in the database, or after the stall. It returns the damage, and Ann's result.
func cancelDuringCommit(t *testing.T, pg *pgtest.Server, h shopcheck.Handler, stall time.Duration) (damage string, ann error) {
	s := shopcheck.Situation{Stock: 1, Requests: shopcheck.Requests("Ann", "Bob")}
	data := newStore(t, pg, realredis.Start(t).Client(patient), h, s)
	pgtest.Exec(t, data.pool, slowCommit)
	disk := begin(t, data.pool, "LOCK TABLE disk")

	buy := h.New(0) // one process, so that a local mutex is sufficient
	start := func(ctx context.Context, order shop.Order) (application string, result chan error) {
		application, result = rand.Text(), make(chan error, 1)
		db := newDatabase(data.schema.Open(t, application), eventID)
		go func() { result <- buyPatiently(ctx, buy, data.client, db, order) }()
		return application, result
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	first, annResult := start(ctx, s.Requests[0].Order)
	pgtest.Await(t, data.pool, 1, pgtest.Blocked, first)
	cancel()

	second, bobResult := start(t.Context(), s.Requests[1].Order)
	for end := time.Now().Add(stall); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if len(bobResult) > 0 || len(pgtest.Column[int](t, data.pool, pgtest.Blocked, second)) > 0 {
			break
		}
	}
	require.NoError(t, disk.Rollback())
	ann = <-annResult
	results := []error{ann, <-bobResult}
	pgtest.Await(t, data.pool, 1, "SELECT 1 FROM tickets WHERE buyer = 'Ann'")
	return s.Damage(data.outcome(results)), ann
}

// cancelAfterReply cancels a request when Redis has granted it the lock or the ticket. The data must stay right.
func cancelAfterReply(t *testing.T, pg *pgtest.Server, h shopcheck.Handler) {
	s := shopcheck.Situation{Stock: 1, Requests: shopcheck.Requests("Ann")}
	data := newStore(t, pg, realredis.Start(t).Client(patient), h, s)
	request, cancel := context.WithCancel(t.Context())
	defer cancel()
	data.client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		err := send(ctx, cmds)
		if !redis.HasErrorPrefix(err, "NOSCRIPT") {
			cancel()
		}
		return err
	}))
	err := h.New(0)(request, data.client, newDatabase(data.pool, eventID), s.Requests[0].Order)
	require.Empty(t, s.Damage(data.outcome([]error{err})))
}

// An obstacle makes a handler wait for the database until the test ends. pool is that of the handler.
type obstacle func(t *testing.T, data store, pool *sql.DB)

var obstacles = map[string]obstacle{
	"no free connection": func(t *testing.T, _ store, pool *sql.DB) {
		pool.SetMaxOpenConns(1)
		begin(t, pool, "SELECT 1")
	},
	"locked stock": func(t *testing.T, data store, _ *sql.DB) { begin(t, data.pool, "LOCK TABLE events") },
	"locked row":   func(t *testing.T, data store, _ *sql.DB) { begin(t, data.pool, "UPDATE events SET stock = stock") },
	"locked tickets": func(t *testing.T, data store, _ *sql.DB) {
		begin(t, data.pool, "LOCK TABLE tickets")
	},
}

// endAtDeadline requires that a handler that waits returns the error of its deadline, and releases its lock.
func endAtDeadline(t *testing.T, pg *pgtest.Server, h shopcheck.Handler, block obstacle) {
	data := newStore(t, pg, realredis.Start(t).Client(patient), h, shopcheck.Situation{Stock: 1})
	pool := data.schema.Open(t, "buyer")
	require.NoError(t, pool.Ping())
	block(t, data, pool)

	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	result := make(chan error, 1)
	go func() {
		result <- h.New(0)(ctx, data.client, newDatabase(pool, eventID), shop.Order{ID: "1", Buyer: "Ann"})
	}()
	select {
	case err := <-result:
		require.ErrorIs(t, err, context.DeadlineExceeded)
	case <-time.After(limit):
		t.Fatal("the handler ignores its deadline")
	}
	locks, err := data.client.Keys(t.Context(), "lock:{*}").Result()
	require.NoError(t, err)
	require.Empty(t, locks)
}

// begin executes a statement in a transaction that is rolled back with t.
func begin(t *testing.T, pool *sql.DB, statement string) *sql.Tx {
	tx, err := pool.BeginTx(t.Context(), nil)
	require.NoError(t, err)
	_, err = tx.Exec(statement)
	require.NoError(t, err)
	return tx
}

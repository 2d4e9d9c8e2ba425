// Server sells each buyer at most one ticket, and never more than
// there are. Any number of its processes can share the database.
//
// An open transaction keeps the row of its event locked, so the server
// limits the harm. PostgreSQL ends a statement of an order after 4 s,
// and its transaction if the process sends nothing for 2 s. A request
// ends after 5 s. No timeout ends a commit: one that hangs keeps its
// row and its connection. An event gets at most 2 of the 10 connections
// of a process, so other events are served unless five stall at once.
//
// Processes can start together, and during a stalled sale. SIGINT or
// SIGTERM lets running orders finish.
package main

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"sync"
	"syscall"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
)

const (
	poolSize     = 10 // connections to the database
	perEvent     = 2  // of these, for the orders of one event
	requestLimit = 5 * time.Second
)

// timeLimits lets the database end a transaction whose process is
// paused or cut off, which no deadline in that process can do.
const timeLimits = `
SET LOCAL idle_in_transaction_session_timeout = '2s';
SET LOCAL statement_timeout = '4s'`

// schema runs as one transaction. Processes that start together take
// turns at the advisory lock, because IF NOT EXISTS fails in a race.
// ON CONFLICT would wait for a sale of the event; NOT EXISTS does not.
const schema = `
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL statement_timeout = '20s';
SELECT pg_advisory_xact_lock(hashtext('the schema of the shop'));
CREATE TABLE IF NOT EXISTS events (
	id bigint PRIMARY KEY,
	stock int NOT NULL
);
CREATE TABLE IF NOT EXISTS tickets (
	event_id bigint NOT NULL,
	buyer bigint NOT NULL,
	UNIQUE (event_id, buyer)
);
INSERT INTO events SELECT 1, 10
WHERE NOT EXISTS (SELECT FROM events WHERE id = 1)`

// sell returns the HTTP status of an order. After an error, the
// ticket may have been stored; it is safe to repeat the order.
func sell(ctx context.Context, db *sql.DB, event, buyer int64) (int, error) {
	// Cancelling ctx aborts the transaction, but not a COMMIT that was sent.
	// That would stop waiting for the standby, and a failover could lose it.
	txCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	detach := context.AfterFunc(ctx, cancel)
	defer detach()
	tx, err := db.BeginTx(txCtx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
	if err != nil {
		return 0, err
	}
	defer tx.Rollback() // does nothing after Commit
	if _, err := tx.ExecContext(ctx, timeLimits); err != nil {
		return 0, err
	}

	// Insert the ticket first, so that a buyer who has one never sees
	// "sold out". A second click waits here until the first finishes.
	added, err := changed(tx.ExecContext(ctx, `
		INSERT INTO tickets (event_id, buyer) VALUES ($1, $2)
		ON CONFLICT (event_id, buyer) DO NOTHING`, event, buyer))
	if err != nil {
		return 0, err
	}
	if !added {
		return http.StatusOK, nil
	}

	// The database checks and changes the stock in one step.
	inStock, err := changed(tx.ExecContext(ctx, `
		UPDATE events SET stock = stock - 1
		WHERE id = $1 AND stock > 0`, event))
	if err != nil {
		return 0, err
	}
	if !inStock {
		return http.StatusConflict, nil // the rollback removes the ticket
	}
	if !detach() { // ctx is already cancelled
		return 0, ctx.Err()
	}
	return http.StatusCreated, tx.Commit()
}

// changed reports whether a statement has changed a row.
func changed(result sql.Result, err error) (bool, error) {
	if err != nil {
		return false, err
	}
	rows, err := result.RowsAffected()
	return rows > 0, err
}

// queues lets the orders of an event wait here, and not in the
// database, where one locked row would use up all connections.
type queues struct {
	mu      sync.Mutex
	byEvent map[int64]*queue
}

type queue struct {
	turns  chan struct{} // one element for each running order
	orders int           // running or waiting
}

// inTurn calls work as soon as fewer than perEvent orders of the
// event are running, unless the context ends first.
func (qs *queues) inTurn(
	ctx context.Context, event int64, work func() (int, error),
) (int, error) {
	q := qs.join(event)
	defer qs.leave(event)
	select {
	case q.turns <- struct{}{}:
		defer func() { <-q.turns }()
		return work()
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

func (qs *queues) join(event int64) *queue {
	qs.mu.Lock()
	defer qs.mu.Unlock()
	if qs.byEvent[event] == nil {
		qs.byEvent[event] = &queue{turns: make(chan struct{}, perEvent)}
	}
	qs.byEvent[event].orders++
	return qs.byEvent[event]
}

func (qs *queues) leave(event int64) {
	qs.mu.Lock()
	defer qs.mu.Unlock()
	qs.byEvent[event].orders--
	if qs.byEvent[event].orders == 0 {
		delete(qs.byEvent, event)
	}
}

func newHandler(db *sql.DB) http.Handler {
	waiting := queues{byEvent: map[int64]*queue{}}
	order := func(w http.ResponseWriter, r *http.Request) {
		event, badEvent := strconv.ParseInt(r.PathValue("event"), 10, 64)
		// In your service, take the buyer from the login instead.
		buyer, badBuyer := strconv.ParseInt(r.PathValue("buyer"), 10, 64)
		if badEvent != nil || badBuyer != nil {
			http.Error(w, "IDs must be numbers", http.StatusBadRequest)
			return
		}
		ctx := r.Context()
		status, err := waiting.inTurn(ctx, event, func() (int, error) {
			return sell(ctx, db, event, buyer)
		})
		if err != nil {
			log.Print(err)
			http.Error(w, "try again", http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(status)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /events/{event}/tickets/{buyer}", order)
	return mux
}

// serve handles orders until SIGINT or SIGTERM, and then finishes
// those that have begun.
func serve(db *sql.DB, listener net.Listener) error {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	server := http.Server{
		Handler:     http.TimeoutHandler(newHandler(db), requestLimit, "try again"),
		ReadTimeout: requestLimit,
	}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	fmt.Println("listening on", listener.Addr())
	select {
	case err := <-failed:
		return err
	case <-signals:
		signal.Stop(signals) // a second signal ends the process at once
	}
	ctx, cancel := context.WithTimeout(context.Background(), 3*requestLimit)
	defer cancel()
	return server.Shutdown(ctx)
}

func run(databaseURL, address string) error {
	db, err := sql.Open("pgx", databaseURL)
	if err != nil {
		return err
	}
	defer db.Close()
	db.SetMaxOpenConns(poolSize)
	db.SetMaxIdleConns(poolSize)

	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if _, err := db.ExecContext(ctx, schema); err != nil {
		return fmt.Errorf("create the schema: %w", err)
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	return serve(db, listener)
}

func main() {
	if len(os.Args) != 2 || os.Getenv("DATABASE_URL") == "" {
		log.Fatal("usage: DATABASE_URL=postgres://... server HOST:PORT")
	}
	if err := run(os.Getenv("DATABASE_URL"), os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

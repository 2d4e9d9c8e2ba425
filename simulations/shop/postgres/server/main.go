// Server sells each buyer at most one ticket, and never more than
// there are. Any number of its processes can share the database.
package main

import (
	"context"
	"database/sql"
	"log"
	"net/http"
	"os"
	"strconv"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
)

const schema = `
CREATE TABLE IF NOT EXISTS events (
	id bigint PRIMARY KEY,
	stock int NOT NULL
);
CREATE TABLE IF NOT EXISTS tickets (
	event_id bigint NOT NULL,
	buyer bigint NOT NULL,
	UNIQUE (event_id, buyer)
);
INSERT INTO events VALUES (1, 10) ON CONFLICT DO NOTHING`

// sell returns the HTTP status of an order. After an error, the
// ticket may have been stored; it is safe to repeat the order.
func sell(ctx context.Context, db *sql.DB, event, buyer int64) (int, error) {
	tx, err := db.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
	if err != nil {
		return 0, err
	}
	defer tx.Rollback() // does nothing after Commit

	// The ticket comes first, so that its owner is never told "sold
	// out". A second click waits here until the first one has ended.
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

func newHandler(db *sql.DB) http.Handler {
	order := func(w http.ResponseWriter, r *http.Request) {
		event, badEvent := strconv.ParseInt(r.PathValue("event"), 10, 64)
		// In your service, take the buyer from the login instead.
		buyer, badBuyer := strconv.ParseInt(r.PathValue("buyer"), 10, 64)
		if badEvent != nil || badBuyer != nil {
			http.Error(w, "IDs must be numbers", http.StatusBadRequest)
			return
		}
		status, err := sell(r.Context(), db, event, buyer)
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

func main() {
	if len(os.Args) != 2 || os.Getenv("DATABASE_URL") == "" {
		log.Fatal("usage: DATABASE_URL=postgres://... server HOST:PORT")
	}
	db, err := sql.Open("pgx", os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	db.SetMaxOpenConns(10)
	db.SetMaxIdleConns(10)
	if _, err := db.Exec(schema); err != nil {
		log.Fatal(err)
	}
	const limit = 5 * time.Second
	server := http.Server{
		Addr:        os.Args[1],
		Handler:     http.TimeoutHandler(newHandler(db), limit, "try again"),
		ReadTimeout: limit,
	}
	log.Fatal(server.ListenAndServe())
}

package shop

import (
	"context"
)

// Tx has the plain reads and writes. A read sees what is committed and the writes of its own transaction, and never
// waits. A write locks its row until the transaction ends. This is READ COMMITTED, the default of PostgreSQL.
type Tx interface {
	// Stock returns how many tickets are left.
	Stock(ctx context.Context) (int, error)
	// SetStock replaces the stock.
	SetStock(ctx context.Context, stock int) error
	// HasTicket reports whether the buyer has a ticket.
	HasTicket(ctx context.Context, buyer string) (bool, error)
	// AddTicket stores a ticket. If the buyer is a unique key and has a ticket, it returns ErrHasTicket instead.
	AddTicket(ctx context.Context, buyer string) error
}

// DB is the database of the shop. Outside of a transaction, each write is committed at once.
type DB interface {
	Tx
	// Transaction calls work. It then commits, or rolls back if work has returned an error. A commit that returns
	// an error may still take effect, even later. The end of ctx causes such an error, unless you use Transact.
	Transaction(ctx context.Context, work func(tx Tx) error) error
}

// GuardedTx adds writes with a condition. The database checks the condition and writes in one atomic step. Each method
// with a result ok reports whether its condition was met.
type GuardedTx interface {
	Tx
	// DecrementStock subtracts one ticket if one is left.
	DecrementStock(ctx context.Context) (ok bool, err error)

	// StockWithVersion returns the stock, and how often SetStockIfVersion has changed it.
	StockWithVersion(ctx context.Context) (stock int, version int64, err error)
	// SetStockIfVersion replaces the stock and increases the version, if the version is still the given one.
	SetStockIfVersion(ctx context.Context, stock int, version int64) (ok bool, err error)

	// StockWithToken registers a fencing token and returns the stock, unless a higher token is registered.
	StockWithToken(ctx context.Context, token int64) (stock int, ok bool, err error)
	// SetStockWithToken registers a fencing token and replaces the stock, unless a higher token is registered.
	SetStockWithToken(ctx context.Context, stock int, token int64) (ok bool, err error)
}

// GuardedDB is DB with the methods of GuardedTx.
type GuardedDB interface {
	GuardedTx
	// Transaction is like that of DB.
	Transaction(ctx context.Context, work func(tx GuardedTx) error) error
}

package shop

import "context"

// Reports is what the scheduled job of exercise 16 works with. A period names
// one hour in UTC, such as "2026-03-01T09". A call that returns an error may
// still take effect.
type Reports interface {
	// Send builds the report and sends it to another system. That takes up to
	// 90 seconds, and cannot be undone.
	Send(ctx context.Context, period string) error
	// IsDone reports whether the database has a record for the period.
	IsDone(ctx context.Context, period string) (bool, error)
	// MarkDone stores that record, unless it exists.
	MarkDone(ctx context.Context, period string) error
}

package peers

import "strings"

// features says what each lock offers. peers_test.go checks what a run can show.
type features struct {
	headings []string // the names of the locks: see Table
	rows     []feature
	notes    []note
}

// feature is a row. locks has "yes" or "no" for each lock.
type feature struct{ name, locks string }

func (f features) String() string { return f.table().String() + "\n" + describe(f.notes) }

func (f features) table() Table {
	table := Table{Headings: f.headings}
	for _, row := range f.rows {
		table.Rows = append(table.Rows, append([]string{row.name}, strings.Fields(row.locks)...))
	}
	return table
}

// of returns the cells of a row.
func (f features) of(name string) []string {
	for _, row := range f.rows {
		if row.name == name {
			return strings.Fields(row.locks)
		}
	}
	return nil
}

// goFeatures has the locks of the lab, and the libraries in Go with the settings that a careful user would choose.
var goFeatures = features{
	headings: []string{"1", "2", "3", "4", "5", "fen-|ced", "quo-|rum", "na-|tive", "redis-|lock|tuned", "redsync|tuned", "rueidis-|lock"},
	rows: []feature{
		{"try", "yes yes yes yes yes yes yes yes yes yes yes"},
		{"wait", "no no no yes yes yes no no yes yes yes"},
		{"time limit", "no no no yes yes yes no no no yes yes"},
		{"wake-up", "no no no yes yes yes no no no no yes"},
		{"renewal", "no no no no yes yes yes no no no yes"},
		{"reports loss", "no no no no yes yes yes no no yes no"},
		{"fencing token", "no no no no no yes no no no no no"},
		{"several servers", "no no no no no no yes no no yes no"},
		{"Cluster", "yes yes yes yes yes yes no yes yes yes yes"},
		{"lost reply", "no no no yes yes yes yes no yes yes yes"},
		{"cancel", "no no no yes yes yes yes no no no yes"},
		{"double release", "yes yes yes yes yes yes yes yes yes yes no"},
	},
	notes: []note{
		{"time limit", "A wait ends when its context ends or, on a slow network, when the reply to the last command arrives. With rueidislock, cancel the context, because a deadline also ends the lock (lock.go:260-265)."},
		{"wake-up", "A release wakes a waiter. Without it, waiters poll."},
		{"renewal", "The library renews the lease by itself."},
		{"reports loss", "The lock reports its loss before another process can acquire it. rueidislock does so too late (see partition). With redsync tuned, the caller creates a context that ends at Until."},
		{"several servers", "The lock uses several independent servers."},
		{"Cluster", "The lock is one key, and a Cluster client works."},
		{"lost reply", "A lost reply does not lock out the process: its next attempt recognizes its own lock, or the lock was released. redislock tuned needs a token of the caller."},
		{"cancel", "A cancelled attempt returns immediately, and leaves no key."},
		{"double release", "A second release returns an error. In rueidislock, a release returns nothing."},
	},
}

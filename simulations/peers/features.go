package peers

import "strings"

// features says what each lock offers. peers_test.go checks what a run can show.
type features struct {
	names    []string // of the locks
	headings []string // the same for a terminal: see Table
	own      int      // how many of the first locks are those of the lab
	rows     []feature
	notes    []note
}

// feature is a row. locks has "yes" or "no" for each lock.
type feature struct{ name, locks string }

func (f features) String() string { return f.table().String() + "\n" + describe(f.notes) }

func (f features) table() Table {
	table := Table{Names: append([]string{"feature"}, f.names...), Headings: f.headings}
	for _, row := range f.rows {
		table.Rows = append(table.Rows, append([]string{row.name}, strings.Fields(row.locks)...))
	}
	return table
}

// ofLibraries returns the features without the locks of the lab. The result has no headings for a terminal.
func (f features) ofLibraries() features {
	libraries := features{names: f.names[f.own:], notes: f.notes}
	for _, row := range f.rows {
		libraries.rows = append(libraries.rows, feature{row.name, strings.Join(strings.Fields(row.locks)[f.own:], " ")})
	}
	return libraries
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
	names:    []string{"1", "2", "3", "4", "5", "fenced", "quorum", "native", "redislock*", "redsync*", "rueidislock"},
	headings: []string{"1", "2", "3", "4", "5", "fen-|ced", "quo-|rum", "na-|tive", "redis-|lock*", "red-|sync*", "rueidis|-lock"},
	own:      8,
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
		{"reports loss", "The lock reports its loss before another process can acquire it. rueidislock does so too late (see partition). With redsync*, the caller creates a context that ends at Until."},
		{"several servers", "The lock uses several independent servers."},
		{"Cluster", "The lock is one key, and a Cluster client works."},
		{"lost reply", "A lost reply does not lock out the process: its next attempt recognizes its own lock, or the lock was released. redislock* needs a token of the caller."},
		{"cancel", "A cancelled attempt returns immediately, and leaves no key."},
		{"double release", "A second release returns an error. In rueidislock, a release returns nothing."},
	},
}

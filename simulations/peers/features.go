package peers

import (
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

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
	words := map[string]string{"yes": i18n.TextIn("feature", "yes"), "no": i18n.TextIn("feature", "no")}
	for _, row := range f.rows {
		cells := []string{row.name}
		for _, cell := range strings.Fields(row.locks) {
			cells = append(cells, words[cell])
		}
		table.Rows = append(table.Rows, cells)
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

// goFeatures has the locks of the lab, and the libraries in Go with the settings of snippets.go.
var goFeatures = features{
	headings: []string{"1", "2", "3", "4", "5", "fen-|ced", "quo-|rum", "na-|tive", "redis-|lock", "redsync", "rueidis-|lock"},
	rows: []feature{
		{i18n.Mark("try"), "yes yes yes yes yes yes yes yes yes yes yes"},
		{i18n.Mark("wait"), "no no no yes yes yes no no yes yes yes"},
		{i18n.Mark("time limit"), "no no no yes yes yes no no yes yes yes"},
		{i18n.Mark("wake-up"), "no no no yes yes yes no no no no yes"},
		{i18n.Mark("renewal"), "no no no no yes yes yes no no no yes"},
		{i18n.Mark("reports loss"), "no no no no yes yes yes no yes yes no"},
		{i18n.Mark("fencing token"), "no no no no no yes no no no no no"},
		{i18n.Mark("several servers"), "no no no no no no yes no no yes no"},
		{"Cluster", "yes yes yes yes yes yes no yes yes yes yes"},
		{i18n.Mark("lost reply"), "no no no yes yes yes yes no no yes yes"},
		{i18n.Mark("cancel"), "no no no yes yes yes yes no no no yes"},
		{i18n.Mark("double release"), "yes yes yes yes yes yes yes yes yes yes no"},
	},
	notes: []note{
		{i18n.Mark("time limit"), i18n.Mark("A wait ends when its context ends or, on a slow network, when the reply to the last command arrives. With rueidislock, cancel the context, because a deadline also ends the lock (lock.go:260-265).")},
		{i18n.Mark("wake-up"), i18n.Mark("A release wakes a waiter. Without it, waiters poll.")},
		{i18n.Mark("renewal"), i18n.Mark("The library renews the lease by itself.")},
		{i18n.Mark("reports loss"), i18n.Mark("The lock reports its loss before another process can acquire it. rueidislock does so too late (see partition). With redislock and redsync, the caller creates a context that ends with the lease.")},
		{i18n.Mark("several servers"), i18n.Mark("The lock uses several independent servers.")},
		{"Cluster", i18n.Mark("The lock is one key, and a Cluster client works.")},
		{i18n.Mark("lost reply"), i18n.Mark("A lost reply does not lock out the process: its next attempt recognizes its own lock, or the lock was released. For redsync, this is the result on three servers. rueidislock is locked out if rueidis resends the command.")},
		{i18n.Mark("cancel"), i18n.Mark("A cancelled attempt returns immediately, and leaves no key.")},
		{i18n.Mark("double release"), i18n.Mark("A second release returns an error. In rueidislock, a release returns nothing.")},
	},
}

// programFeatures has the columns of the table of verdicts.
var programFeatures = features{
	headings: headingsOf(programColumns()),
	rows: []feature{
		{i18n.Mark("wait"), "yes yes yes yes yes yes"},
		{i18n.Mark("time limit"), "no no no no no no"},
		{i18n.Mark("wake-up"), "yes yes yes yes no no"},
		{i18n.Mark("renewal"), "no yes no yes no no"},
		{i18n.Mark("reports loss"), "no no no no no no"},
		{i18n.Mark("fencing token"), "no no yes yes no no"},
		{i18n.Mark("several servers"), "no no no no no yes"},
		{"Cluster", "yes yes yes yes yes yes"},
		{i18n.Mark("lost reply"), "no no no no no yes"},
	},
	notes: []note{
		{i18n.Mark("time limit"), i18n.Mark("All but redlock have one, but exceed it on a slow network.")},
		{i18n.Mark("several servers"), i18n.Mark("redlock can use several independent servers. This was not tested.")},
	},
}

package bench

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/peers"
)

// results has all measurements of one run.
type results struct {
	redis    string        // its version
	lease    time.Duration // of the locks that are held
	alone    []alone
	handoffs []handoff
	held     []held
}

// String returns all tables.
func (r results) String() string {
	return strings.Join([]string{
		strings.Join(machine(r.redis), "\n") + "\n",
		"Lock and unlock, without contention.\n\n" + r.aloneTable().String(),
		"From a release to the next holder, with a constant number of waiters.\n\n" + r.handoffTable().String(),
		fmt.Sprintf("A thousand locks held by one process, with a TTL of %s.\n\n", r.lease) + r.heldTable().String(),
	}, "\n")
}

func (r results) aloneTable() peers.Table {
	table := peers.Table{
		Names:    []string{"lock", "relative time", "quartiles", "µs", "allocations", "commands", "bytes sent", "bytes received"},
		Headings: []string{"ratio to|the floor", "|quartiles", "|us", "allo-|cations", "com-|mands", "bytes|sent", "bytes|got"},
		Figures:  true,
	}
	for _, a := range r.alone {
		perPair := func(format string, count int64) string { return fmt.Sprintf(format, float64(count)/a.pairs) }
		table.Rows = append(table.Rows, []string{a.name,
			fmt.Sprintf("%.2f", a.ratio.median), fmt.Sprintf("%.2f–%.2f", a.ratio.low, a.ratio.high), fmt.Sprintf("%.0f", a.micros.median),
			fmt.Sprintf("%.0f", a.allocations), perPair("%.1f", a.traffic.commands), perPair("%.0f", a.traffic.sent), perPair("%.0f", a.traffic.received)})
	}
	return table
}

func (r results) handoffTable() peers.Table {
	table := peers.Table{
		Headings: []string{"|waiters", "p50|ms", "p99|ms", "com-|mands", "to con-|nect", "connec-|tions", "longest|wait", "|times"},
		Figures:  true,
	}
	for i, h := range r.handoffs {
		if i > 0 && r.handoffs[i-1].waiters != h.waiters {
			table.Rows = append(table.Rows, nil)
		}
		table.Rows = append(table.Rows, []string{h.name, fmt.Sprint(h.waiters), fmt.Sprintf("%.2f", h.p50), fmt.Sprintf("%.2f", h.p99),
			fmt.Sprintf("%.1f", h.commands()), fmt.Sprintf("%.1f", h.opening()), fmt.Sprintf("%.2f", float64(h.traffic.connections)/h.times),
			h.longest(), fmt.Sprintf("%.0f", h.times)})
	}
	return table
}

func (r results) heldTable() peers.Table {
	table := peers.Table{
		Headings: []string{"commands|per second", "goroutines|per lock", "KiB|per lock"},
		Figures:  true,
	}
	for _, h := range r.held {
		table.Rows = append(table.Rows, []string{h.name,
			fmt.Sprintf("%.0f", h.commands), fmt.Sprintf("%.1f", max(0, h.goroutines)), fmt.Sprintf("%.1f", h.kilobytes)})
	}
	return table
}

func (h handoff) commands() float64 { return float64(h.traffic.commands) / h.times }

// longest returns the longest wait, divided by the mean wait. ">" means that it had not ended.
func (h handoff) longest() string {
	text := fmt.Sprintf("%.1f", h.unfair)
	if h.unfinished {
		return ">" + text
	}
	return text
}

func (h handoff) opening() float64 { return float64(h.traffic.opening) / h.times }

// machine describes the machine in the first line, and then the versions of the libraries.
func machine(redis string) []string {
	system := runtime.GOOS + "/" + runtime.GOARCH
	first := i18n.Sprintf("%s, %s, %d cores; Redis %s", runtime.Version(), system, runtime.NumCPU(), redis)
	if name := model(); name != "" {
		first = i18n.Sprintf("%s, %s, %d cores of %s; Redis %s", runtime.Version(), system, runtime.NumCPU(), name, redis)
	}
	return append([]string{first}, peers.Versions()...)
}

// model returns the name of the processor; "": unknown.
func model() string {
	text, _ := os.ReadFile("/proc/cpuinfo")
	_, after, found := strings.Cut(string(text), "model name\t: ")
	if !found {
		return ""
	}
	name, _, _ := strings.Cut(after, "\n")
	return name
}

package bench

import (
	"fmt"
	"math"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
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
	header := machine(r.redis)
	return strings.Join([]string{
		drawing.Fill(80, header[0]) + strings.Join(header[1:], "\n") + "\n", // a processor can have a long name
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

// save writes the figures and the chart into simulations/docs, in English and in Chinese.
func (r results) save() error {
	for block, write := range r.blocks() {
		if err := peers.Save("measurements", block, write); err != nil {
			return err
		}
	}
	defer i18n.Use(i18n.Language())
	for language, file := range map[string]string{"en": "costs.svg", "zh": "costs.zh-CN.svg"} {
		i18n.Use(language)
		if err := os.WriteFile("../docs/"+file, []byte(r.chart()), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// blocks returns the functions that write the blocks of the page, by name. The page has only the figures that its
// conclusions need; make bench prints all of them.
func (r results) blocks() map[string]func() string {
	return map[string]func() string{
		"machine": r.machineList,
		"alone":   withColumns(r.aloneTable(), i18n.Mark("lock"), "µs", i18n.Mark("commands")).Markdown,
	}
}

// withColumns returns a table for a document that has only the named columns.
func withColumns(table peers.Table, names ...string) peers.Table {
	narrow := peers.Table{Names: names, Figures: table.Figures}
	for _, row := range table.Rows {
		if len(row) == 0 {
			continue
		}
		var cells []string
		for _, name := range names {
			cells = append(cells, row[slices.Index(table.Names, name)])
		}
		narrow.Rows = append(narrow.Rows, cells)
	}
	return narrow
}

// machineList returns the machine and the versions as a list in Markdown.
func (r results) machineList() string {
	return "- " + strings.Join(machine(r.redis), "\n- ") + "\n"
}

// chart returns an SVG that shows how long a release takes to reach the next holder. For each number of waiters and each
// lock, a line on a logarithmic scale goes from the median to the 99th percentile. It has colours for dark pages, too,
// and the language of the output.
func (r results) chart() string {
	const left, right, row, top = 130, 610, 17, 64
	x := func(ms float64) float64 { // 0.1 ms to 1 s
		return left + (right-left)*(math.Log10(min(max(ms, 0.1), 1000))+1)/4
	}
	var b strings.Builder
	y, before := top, 0
	for _, h := range r.handoffs {
		if h.waiters != before {
			y, before = y+14, h.waiters
			fmt.Fprintf(&b, `<text class="group" x="10" y="%d">%s</text>`+"\n", y+4, i18n.Sprintf("%d waiters", h.waiters))
			y += row
		}
		class := "theirs"
		if strings.HasPrefix(h.name, "stage") || h.name == "fenced" {
			class = "ours"
		}
		from, to := x(h.p50), x(h.p99)
		fmt.Fprintf(&b, `<text x="%d" y="%d" text-anchor="end">%s</text>`+"\n", left-12, y+4, h.name)
		fmt.Fprintf(&b, `<line class="%s" x1="%.1f" y1="%d" x2="%.1f" y2="%d"/><circle class="%s" cx="%.1f" cy="%d" r="4"/>`+"\n", class, from, y, max(to, from+1), y, class, from, y)
		y += row
	}
	var axis strings.Builder
	for _, tick := range []struct {
		ms   float64
		name string
	}{{0.1, "0.1 ms"}, {1, "1 ms"}, {10, "10 ms"}, {100, "100 ms"}, {1000, "1 s"}} {
		fmt.Fprintf(&axis, `<line class="grid" x1="%.1f" y1="%d" x2="%.1f" y2="%d"/><text x="%.1f" y="%d" text-anchor="middle">%s</text>`+"\n",
			x(tick.ms), top-6, x(tick.ms), y, x(tick.ms), top-12, tick.name)
	}
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 %d" role="img" aria-label="%s">
<style>
svg { font: 12px sans-serif; }
text { fill: #1f2328; }
.title { font-size: 15px; font-weight: bold; }
.group { font-weight: bold; }
.grid { stroke: #d0d7de; }
line.ours { stroke: #0969da; stroke-width: 5; stroke-linecap: round; opacity: .55; }
line.theirs { stroke: #bc4c00; stroke-width: 5; stroke-linecap: round; opacity: .55; }
circle.ours { fill: #0969da; }
circle.theirs { fill: #bc4c00; }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3; }
  .grid { stroke: #444c56; }
  line.ours { stroke: #58a6ff; }
  line.theirs { stroke: #f0883e; }
  circle.ours { fill: #58a6ff; }
  circle.theirs { fill: #f0883e; }
}
</style>
<text class="title" x="10" y="22">%s</text>
%s%s</svg>
`, y+10, i18n.Text("How long a release takes to reach the next holder"),
		i18n.Text("From a release to the next holder: the median (dot) to the 99th percentile"), axis.String(), b.String())
}

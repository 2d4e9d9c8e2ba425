//go:build unix

package bench

import (
	"encoding/xml"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
)

// The test binary is the program of make bench. It starts its own servers.
var (
	measure = flag.Bool("measure", false, "measure, and print the tables (some minutes)")
	save    = flag.Bool("save", false, "write the figures and the chart into docs/measurements.md")
)

func TestMain(m *testing.M) {
	flag.Parse()
	screen = os.Stdout
	if !*measure {
		os.Exit(m.Run())
	}
	output, runner, _ := os.Pipe() // the output of the test runner is only shown if something fails
	os.Stdout = runner
	all := make(chan []byte)
	go func() {
		text, _ := io.ReadAll(output)
		all <- text
	}()
	status := m.Run()
	_ = runner.Close()
	if text := <-all; status != 0 {
		fmt.Fprintf(os.Stderr, "The measurement has failed:\n%s", text)
	}
	os.Exit(status)
}

var screen *os.File

func TestMeasure(t *testing.T) {
	if !*measure {
		t.Skip("only for make bench")
	}
	measured := run(t, 300, 20, []int{2, 8, 32, 128}, 2, 2*time.Second, 1000, lease)
	fmt.Fprint(screen, measured)
	if *save && !t.Failed() {
		require.NoError(t, measured.save())
	}
}

// The page has every block that make bench SAVE=1 writes, in both languages.
func TestSaveWritesIntoThePage(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir+"/docs", os.DirFS("../../docs")))
	t.Chdir(dir + "/docs")
	require.NoError(t, results{redis: "0.0.1"}.save())
	for _, file := range []string{"measurements.md", "measurements.zh-CN.md"} {
		page, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Contains(t, string(page), "Redis 0.0.1")
	}
}

// The width of a column depends on what was measured, and a slow machine has long figures.
func TestTablesOfASlowMachineFitATerminal(t *testing.T) {
	var slow results
	for _, c := range contestants() {
		took := spread{low: 100, median: 200, high: 300}
		slow.alone = append(slow.alone, alone{name: c.name, pairs: 1, ratio: took, micros: spread{median: 99_999}, allocations: 999})
		slow.handoffs = append(slow.handoffs, handoff{name: c.name, waiters: 128, times: 1, p50: 9999, p99: 9999, unfair: 999, unfinished: true})
	}
	for line := range strings.Lines(slow.aloneTable().String() + slow.handoffTable().String()) {
		require.LessOrEqual(t, utf8.RuneCountInString(line), 81, line)
	}
}

// A short measurement has all tables, and a valid chart.
func TestShortRun(t *testing.T) {
	testlevel.Long(t)
	measured := run(t, 2, 5, []int{2, 8, 32, 128}, 1, 200*time.Millisecond, 50, time.Second)
	for line := range strings.Lines(measured.String()) {
		require.LessOrEqual(t, utf8.RuneCountInString(line), 81, line)
	}
	blocks := measured.blocks()
	for _, c := range contestants() {
		if c.name != "native" { // only some servers have DELEX
			require.Contains(t, blocks["alone"](), "\n| "+c.name+" | ")
		}
	}
	require.Regexp(t, `(?m)^\| stage2 \|.* \| 3\.0 \|$`, blocks["alone"](), "the last column has the commands")
	for _, a := range measured.alone {
		most := max(2, map[string]float64{"stage2": 3, "quorum": 6, "setnx-expire": 5}[a.name])
		fewest := most
		if a.name == "quorum" {
			fewest = 4 // Unlock can come before the request to the third node is sent
		}
		commands := float64(a.traffic.commands) / a.pairs
		require.GreaterOrEqual(t, commands, fewest-0.1, a.name)
		require.Less(t, commands, most+1, "%s; sometimes there is a renewal", a.name)
	}
	for _, h := range measured.handoffs {
		require.Positive(t, h.times, h.name)
		require.Positive(t, h.p50, h.name)
		require.GreaterOrEqual(t, h.p99, h.p50, h.name)
		if h.name == "stage4" && h.waiters == 2 {
			require.InDelta(t, 5, h.commands(), 1, "two attempts, a subscription, the acquisition and the release")
		}
	}
	for _, h := range measured.held {
		require.Equal(t, slices.Contains([]string{"stage5", "fenced", "quorum", "rueidislock"}, h.name), h.goroutines > 0.5, h.name)
	}
	for decoder := xml.NewDecoder(strings.NewReader(measured.chart())); ; {
		_, err := decoder.Token()
		if err == io.EOF {
			break
		}
		require.NoError(t, err)
	}
}

// run makes all measurements once.
func run(t *testing.T, rounds, pairs int, waiters []int, times int, each time.Duration, many int, lease time.Duration) results {
	var addrs []string
	servers := []*realredis.Server{realredis.Start(t), realredis.Start(t), realredis.Start(t)}
	for _, s := range servers {
		addrs = append(addrs, s.Addr())
	}
	r := results{redis: version(t, servers[0]), lease: lease}
	all := supported(t, addrs)
	r.alone = uncontended(t, all, addrs, rounds, pairs)
	r.handoffs = handoffs(t, all, addrs, waiters, times, each)
	r.held = renewals(t, all, addrs, many, lease)
	return r
}

func version(t *testing.T, s *realredis.Server) (version string) {
	client := s.Client()
	defer client.Close()
	info, err := client.InfoMap(t.Context(), "server").Result()
	require.NoError(t, err)
	return info["Server"]["redis_version"]
}

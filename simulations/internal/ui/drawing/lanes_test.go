package drawing_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// No timeline shows a token. All fit into 80 columns when they are indented by two.
func TestTimelinesAreReadable(t *testing.T) {
	token := regexp.MustCompile(`[A-Z2-7]{26}`)
	for _, scenario := range simulations.Scenarios() {
		for _, stage := range simulations.Stages() {
			text := simulations.Play(t, scenario, stage).String()
			require.NotRegexp(t, token, text)
			for line := range strings.Lines(text) {
				require.LessOrEqual(t, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")), 78, line)
			}
		}
	}
}

func TestFourLanesFitTheScreen(t *testing.T) {
	report := explorer.Replay(t, simulations.Stages()[3], explorer.Bounds{Actors: 4}, "AABBCCDDA")
	for line := range strings.Lines(drawing.Lanes(report.Trace)) {
		require.LessOrEqual(t, len(line), 79, line)
	}
	require.Contains(t, drawing.Lanes(report.Trace), "D")
}

// B and C have their own marks in their lanes, even if A does not appear.
func TestLanesWithoutA(t *testing.T) {
	left := drawing.Lanes(explorer.Replay(t, simulations.Stages()[2], explorer.Bounds{Actors: 3}, "BAB").Trace)
	right := drawing.Lanes(explorer.Replay(t, simulations.Stages()[2], explorer.Bounds{Actors: 3}, "CAC").Trace)
	require.Equal(t, strings.Count(left, "|"), strings.Count(right, "|"))
}

// Any command and any reply can be drawn, in lines that are not too long.
func FuzzAnyCommandCanBeDrawn(f *testing.F) {
	for _, words := range []string{"", "set", "set|k|v|NX|PX", "set|k|v|PX|nothing", "expire", "expire|k", "pexpire|k|99999999999999999999",
		"eval", "evalsha|", "get|\x00\xff\n", "ein_sehr_langes_wort_ohne_leerzeichen_das_in_keine_spalte_passt|x", "日本語|日本語|日本語"} {
		f.Add(words, "ERR syntax error", false)
		f.Add(words, strings.Repeat("très long ", 30)+"\x1b[31m\r\n", true)
	}
	f.Fuzz(func(t *testing.T, words, reply string, none bool) {
		args := strings.Split(words, "|")
		command := trace.Command{Name: args[0], Args: args[1:], Reply: trace.Reply{Text: reply, Nil: none}}
		doing := []trace.Doing{trace.Working, trace.Nothing, trace.Standing}
		var tr trace.Trace
		for _, kind := range []trace.Kind{trace.Carried, trace.Sent, trace.Lost, trace.Stopped, trace.StillSends} {
			tr = append(tr, trace.Event{Kind: kind, Actor: "A", Command: command, Doing: doing}, trace.Event{Kind: kind, Actor: "C", Node: "2", Command: command, Doing: doing})
		}
		for line := range strings.Lines(drawing.Lanes(tr)) {
			line = strings.TrimSuffix(line, "\n")
			require.LessOrEqual(t, utf8.RuneCountInString(line), 78, line)
			require.False(t, slices.ContainsFunc([]rune(line), unicode.IsControl), "%q", line)
		}
	})
}

// The words about any conflict fit at the end of a line, in both languages and beside any number of lanes.
func TestConflictsFitTheLine(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for _, kind := range trace.ConflictKinds() {
		e := trace.Event{Kind: trace.Carried, Actor: "A", Owner: "B", Command: trace.Command{Name: "GET"}}
		e.SetConflict(trace.Conflict{Kind: kind, Process: "B"}, 0)
		for _, language := range []string{"", "zh"} {
			i18n.Use(language)
			for _, others := range [][]string{nil, {"B"}, {"B", "C"}, {"B", "C", "D"}} {
				lanes := drawing.Lanes(trace.Trace{e}, others...)
				for line := range strings.Lines(lanes) {
					require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 78, line)
				}
			}
		}
	}
}

// The note about an expired lease fits beside any number of lanes and leaves the last lane room for a common command.
func TestExpiryFitsWithoutWrapping(t *testing.T) {
	run := trace.Trace{{Kind: trace.Stepped, Actor: "C", Call: "lock.lua -> acquired"}, {Kind: trace.LeaseEnded}}
	require.Contains(t, drawing.Lanes(run, "A", "B"), "lock.lua -> acquired")
	for _, others := range [][]string{nil, {"A"}, {"A", "B"}, {"A", "B", "D"}} {
		lanes := drawing.Lanes(run, others...)
		require.Contains(t, lanes, " lease expires\n")
		for line := range strings.Lines(lanes) {
			require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 78, line)
		}
	}
}

func TestLongResultIsWrappedBetweenWords(t *testing.T) {
	require.Equal(t, []string{"script 1", "  -> ERR value is", "  not an integer"}, drawing.Wrap("script 1", "ERR value is not an integer", 19))
}

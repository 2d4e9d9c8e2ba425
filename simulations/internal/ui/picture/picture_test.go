package picture_test

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/ui/picture"
)

// A picture says what happens in each step, and what came back.
func TestEveryStepHasItsWords(t *testing.T) {
	for _, race := range simulations.Scenarios() {
		report := simulations.Play(t, race, simulations.Stages()[3])
		for _, row := range picture.Of(report.Trace, false).Rows {
			var text []string
			for _, words := range row.Words {
				text = append(text, words.Lines...)
			}
			require.Contains(t, strings.Join(text, " "), row.Title(), race.Name)
			require.Contains(t, strings.Join(text, " "), row.Result, race.Name)
		}
	}
}

func TestRequestThatDoesNotArriveHeadsForItsDestination(t *testing.T) {
	for _, kind := range []trace.Kind{trace.Lost, trace.Delayed} {
		drawn := picture.OfApplication(trace.Trace{
			{Kind: kind, Actor: "A", Command: trace.Command{Name: "get", Args: []string{"stock"}}},
			{Kind: kind, Actor: "A", Call: "commit"},
		})
		redis, database := drawn.Heads[1].X, drawn.Heads[2].X
		endOf := func(row picture.Row) int {
			end, err := strconv.Atoi(regexp.MustCompile(`M\d+ 0H(\d+)`).FindStringSubmatch(fmt.Sprint(row.Marks))[1])
			require.NoError(t, err)
			return end
		}
		require.Less(t, endOf(drawn.Rows[0]), redis, kind)
		require.Greater(t, endOf(drawn.Rows[1]), (redis+database)/2, kind)
		require.Less(t, endOf(drawn.Rows[1]), database, kind)
	}
}

// The bar below folded steps ends as wide as the lease that is left after the last of them.
func TestFoldedStepsEndWithTheirLastLease(t *testing.T) {
	const ttl, period = 7 * time.Second, 2 * time.Second
	for name, test := range map[string]struct {
		group []string
		ttl   time.Duration // of the first lease
		want  int           // the bar's width
	}{
		"a renewal":                {[]string{"pexpire"}, ttl, 12},
		"a renewal and a question": {[]string{"pexpire", "get"}, ttl, 12},
		"a question and a renewal": {[]string{"get", "pexpire"}, ttl, 12},
		"no renewal":               {[]string{"get"}, 7 * period, 2},
	} {
		var run trace.Trace
		at, ends := time.Duration(0), test.ttl
		add := func(command string) {
			if command == "pexpire" {
				ends = at + ttl
			}
			run = append(run, trace.Event{At: at, Kind: trace.Carried, Actor: "A", Command: trace.Command{Name: command},
				Owner: "A", Ends: ends, Nodes: []trace.Lease{{Owner: "A", Ends: ends}}})
		}
		for range 7 {
			for _, command := range test.group {
				add(command)
			}
			at += period
		}
		add("exists")
		rows := picture.Of(run, false).Rows
		require.Len(t, rows, len(test.group)+2, name)
		bar := regexp.MustCompile(`{A M\d+ 0h\d+L\d+ \d+h-?(\d+)z`).FindStringSubmatch(fmt.Sprint(rows[len(rows)-2].Bars))
		require.Equal(t, strconv.Itoa(test.want), bar[1], name)
	}
}

// Text and shapes have enough contrast to the background, also in the steps that break a promise.
func TestColoursHaveContrast(t *testing.T) {
	for theme, colours := range map[string]string{"light": picture.Light, "dark": picture.Dark} {
		light := map[string]float64{}
		var back, bad [3]float64
		for _, parts := range regexp.MustCompile(`--(\w+): #(..)(..)(..);`).FindAllStringSubmatch(colours, -1) {
			var rgb [3]float64
			for i := range rgb {
				var value int
				_, err := fmt.Sscanf(parts[i+2], "%x", &value)
				require.NoError(t, err)
				rgb[i] = float64(value) / 255
			}
			light[parts[1]] = luminance(rgb)
			switch parts[1] {
			case "back":
				back = rgb
			case "bad":
				bad = rgb
			}
		}
		require.Len(t, light, 10, theme)
		for i := range back {
			back[i] += (bad[i] - back[i]) * .1 // as in the steps that break a promise
		}
		for name, colour := range light {
			for _, behind := range []float64{light["back"], luminance(back)} {
				if name != "back" && name != "line" { // no text is drawn in it
					require.GreaterOrEqual(t, (max(colour, behind)+.05)/(min(colour, behind)+.05), 4.5, "%s, %s", theme, name)
				}
			}
		}
	}
}

// luminance is the relative luminance of WCAG 2.
func luminance(rgb [3]float64) (light float64) {
	for i, share := range []float64{.2126, .7152, .0722} {
		if rgb[i] <= .04045 {
			light += share * rgb[i] / 12.92
		} else {
			light += share * math.Pow((rgb[i]+.055)/1.055, 2.4)
		}
	}
	return light
}

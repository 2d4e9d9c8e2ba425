package picture_test

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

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

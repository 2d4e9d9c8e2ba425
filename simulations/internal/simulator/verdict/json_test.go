package verdict_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/verdict"
)

func throughJSON(t *testing.T, r verdict.Report) (read verdict.Report) {
	t.Helper()
	text, err := json.Marshal(r)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &read))
	return read
}

// A process that judges a lock returns its reports as JSON.
func TestReportsSurviveJSON(t *testing.T) {
	for _, scenario := range simulations.Scenarios() {
		for _, stage := range simulations.Stages() {
			report := simulations.Play(t, scenario, stage)
			require.Equal(t, report, throughJSON(t, report), "%s, %s", scenario.Name, stage.Name)
		}
	}
}

// JSON has no bytes that are not UTF-8, but a lock may use them as its token.
func TestBinaryRepliesAreDrawnAlikeAfterJSON(t *testing.T) {
	report := verdict.Report{Verdict: verdict.Holds}
	for _, value := range []string{"\xff\xfe", "a\x00\xc3", "\u2028<&>", "\xed\xa0\x80 is a surrogate, and this is a long text"} {
		report.Trace = append(report.Trace, trace.Event{Kind: trace.Carried, Actor: "A", Command: trace.Command{
			Name: value, Args: []string{value}, Reply: trace.Reply{Text: value},
		}})
	}
	require.Equal(t, report.String(), throughJSON(t, report).String())
}

package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

func TestBrokenRuleShowsTheTranscriptAndTheSteps(t *testing.T) {
	const transcript = "0.067s A    EVAL KEYS[1] = lock:{name} ARGV[1] = <token1> ARGV[2] = 200000000 (time.Duration) -> 1\n"
	judged := userlock.Judged{Findings: []userlock.Finding{
		{Step: "the rules of step 1", Verdict: verdict.Holds},
		{Step: "the rules of step 2", Verdict: verdict.Broken, Rule: "A rule.", Story: "A story.\n", Transcript: transcript},
	}}
	text := newLab(t).exerciseResult(workshop.Exercises()[4], workshop.Request{}, judged, wayOn{}, false)
	require.Contains(t, strings.Join(strings.Fields(text), " "), strings.Join(strings.Fields(transcript), " "))
	require.Regexp(t, `done +step 1: renew\n +open +step 2: stop\n +open +step 3: report the loss\n`, text)
	for line := range strings.Lines(text) {
		require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 80, line)
	}
}

func TestTaskIsPrintedUntilItIsSolved(t *testing.T) {
	lab := newLab(t)
	for _, e := range workshop.All() {
		task, err := e.Task(lab.Root)
		require.NoError(t, err)
		first, _, _ := strings.Cut(task, "\n")
		printsTask := func(request workshop.Request, result verdict.Verdict) bool {
			text := lab.exerciseResult(e, request, userlock.Judged{Findings: []userlock.Finding{{Step: "the contract", Verdict: result}}}, usualWayOn(e), false)
			return strings.Contains(strings.Join(strings.Fields(text), " "), first)
		}
		require.True(t, printsTask(workshop.Request{}, verdict.Broken), e.Title)
		require.False(t, printsTask(workshop.Request{}, verdict.Holds), e.Title)
		require.False(t, printsTask(workshop.Request{Race: e.Race}, verdict.Broken), e.Title)
	}
}

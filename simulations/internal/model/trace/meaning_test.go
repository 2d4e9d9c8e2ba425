package trace_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// leaseAfter is the lease that the oracle has seen on a server after an event.
func leaseAfter(e trace.Event, node string) trace.Lease {
	if node == "" {
		return e.Nodes[0]
	}
	return e.Nodes[node[0]-'1']
}

// For every lock of the lab and every race, each reply has a meaning, and it agrees with what Redis stores.
func TestMeaningsAgreeWithTheOwner(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	seen := map[string]bool{}
	for _, lock := range slices.Concat(simulations.Stages(), beyond.Subjects()) {
		runner := simulations.NewRunner(lock)
		for _, race := range beyond.Rows() {
			run := runner.Play(t, race).Trace
			require.NotContains(t, drawing.Lanes(run), "script", "%s on %s", race.Name, lock.Name)
			for i, e := range run {
				if e.Kind == trace.Carried && !e.Command.Reply.Error {
					said, agrees := agreesWithOwner(run[:i], e)
					require.True(t, agrees, "%s on %s, event %d: %s\n%s", race.Name, lock.Name, i+1, said, drawing.Lanes(run))
					seen[said] = true
				}
			}
			for _, language := range []string{"zh", ""} {
				i18n.Use(language)
				for line := range strings.Lines(drawing.Lanes(run)) {
					require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 78, line)
				}
			}
		}
	}
	for _, said := range []string{"acquired", "busy", "renewed", "released", "not ours", "A's token"} {
		require.True(t, seen[said], said)
	}
}

func agreesWithOwner(earlier trace.Trace, e trace.Event) (said string, agrees bool) {
	explained, _ := trace.Explain(e)
	said, detail, _ := strings.Cut(explained.Command.Reply.Text, ", ")
	before, after := trace.Lease{}, leaseAfter(e, e.Node)
	if len(earlier) > 0 {
		before = leaseAfter(earlier[len(earlier)-1], e.Node)
	}
	switch said {
	case "acquired":
		return said, after.Owner == e.Actor
	case "renewed":
		return said, before.Owner == e.Actor && after.Owner == e.Actor && after.Ends >= before.Ends
	case "busy":
		left, err := time.ParseDuration(strings.TrimSuffix(detail, " left"))
		matchesLease := err == nil && (after.Ends-e.At-left).Abs() < 60*time.Millisecond
		rightTime := detail == "" || matchesLease
		return said, after.Owner != "" && after == before && rightTime
	case "released":
		resent := earlier[len(earlier)-1].Kind == trace.Resent // the receipt answers
		return said, after.Owner == "" && (before.Owner == e.Actor || resent)
	case "not ours":
		return said, after.Owner != e.Actor
	case after.Owner + "'s token":
		return said, true
	}
	findsNoKey := e.Command.Name == "get" && e.Command.Reply.Nil
	return said, e.Command.Name == "del" || findsNoKey // these keep their raw replies
}

func TestOtherCommandsKeepTheirReplies(t *testing.T) {
	for want, c := range map[string]trace.Command{
		"lock.lua -> 0":   {Name: "eval", Script: "lock.lua", Args: []string{"-- lock.lua: mine\nreturn 0"}, Reply: trace.Reply{Text: "0"}},
		"unlock.lua -> 1": {Name: "evalsha", Script: "unlock.lua", Args: []string{"0123"}, Reply: trace.Reply{Text: "1"}},
		"SET NX -> OK":    {Name: "set", Args: []string{"lock:{a}:waiter", "A's", "NX"}, Reply: trace.Reply{Text: "OK"}},
		"SET -> OK":       {Name: "set", Args: []string{"lock:{a}", "NX"}, Reply: trace.Reply{Text: "OK"}},
		"SET NX -> OOM":   {Name: "set", Args: []string{"lock:{a}", "A's", "NX", "GET"}, Reply: trace.Reply{Text: "OOM", Error: true}},
		"SETNX -> 1":      {Name: "setnx", Args: []string{"lock:{a}", "A's"}, Reply: trace.Reply{Text: "1"}},
		"DELEX -> 1":      {Name: "delex", Args: []string{"lock:{a}", "IFNE", "A's"}, Reply: trace.Reply{Text: "1"}},
	} {
		require.Equal(t, want, drawing.Words(trace.Event{Kind: trace.Carried, Actor: "A", Command: c}))
	}
}

// The JSON of make judge consists of these.
func TestRawTimelinesHaveNoMeanings(t *testing.T) {
	race, err := simulations.FindScenario("gc-pause", simulations.Scenarios())
	require.NoError(t, err)
	run := simulations.Play(t, race, simulations.Stages()[2]).Trace
	require.Contains(t, drawing.RawLanes(run), "     0s SET NX PX 10s GET -> free                             A\n")
	require.Contains(t, drawing.RawLanes(run), "    12s unlock.lua -> 0            |                          B\n")
	require.Equal(t, "free", drawing.RawSteps(run)[0].Result)
}

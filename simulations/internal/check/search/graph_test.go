package search

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// model has two processes with three steps each. Its state is the schedule.
type model struct {
	merges     bool     // states with equally many steps of each process have the same key
	faults     bool     // the first step may be "Ac"
	violations []string // schedules
}

func (m model) after(schedule string) Transition[string] {
	t := Transition[string]{State: schedule}
	for i, process := range []string{"A", "B"} {
		steps := strings.Count(schedule, process)
		if steps < 3 {
			t.Choices = append(t.Choices, Choice{Step: process, Multiplicity: 1})
		}
		if m.merges {
			t.Key[i] = byte(1 + steps)
		}
	}
	if m.faults && schedule == "" {
		t.Choices = append(t.Choices, Choice{Step: "Ac", Multiplicity: 1, Faults: 1})
	}
	return t
}

// search executes one new step in each run.
func (m model) search(o Options[string]) (g *Graph[string], runs int) {
	g = New(o)
	for batch := g.NextBatch(4); len(batch) > 0; batch = g.NextBatch(4) {
		for _, item := range batch {
			runs++
			if schedule := item.Prefix() + item.LastStep(); slices.Contains(m.violations, schedule) {
				g.Record(item, nil, true)
			} else {
				g.Record(item, []Transition[string]{m.after(schedule)}, false)
			}
		}
	}
	return g, runs
}

func TestMergingKeepsTheNumberOfSchedules(t *testing.T) {
	for merges, states := range map[bool]int{false: 0, true: 15} {
		g, _ := model{merges: merges}.search(Options[string]{})
		require.True(t, g.Complete())
		require.Equal(t, 20, g.CountSchedules())
		require.Equal(t, states, g.States())
	}
}

func TestCheapestViolation(t *testing.T) {
	for name, c := range map[string]struct {
		options    Options[string]
		violations []string
		want       string
	}{
		"fewest faults":    {violations: []string{"Ac", "ABAB"}, want: "ABAB"},
		"fewest switches":  {violations: []string{"AB", "BBBAA"}, want: "BBBAA"},
		"fewest steps":     {violations: []string{"AAB", "BA"}, want: "BA"},
		"alphabetical":     {violations: []string{"BA", "AB"}, want: "AB"},
		"with FewestSteps": {Options[string]{FewestSteps: true}, []string{"Ac", "AA"}, "Ac"},
		"with Start":       {Options[string]{Start: "BA"}, []string{"A", "BAB"}, "BAB"},
		"with Exhaustive":  {Options[string]{Exhaustive: true}, []string{"A"}, ""},
	} {
		g, _ := model{faults: true, violations: c.violations}.search(c.options)
		got, found := g.Violation()
		require.Equal(t, c.want, got, name)
		require.Equal(t, c.want != "", found, name)
	}
}

func TestPredictedStepsNeedNoRun(t *testing.T) {
	var m model
	g, runs := m.search(Options[string]{Predict: func(from, step string) (Transition[string], bool) { return m.after(from + step), true }})
	require.Equal(t, 1, runs)
	require.Equal(t, 20, g.CountSchedules())
}

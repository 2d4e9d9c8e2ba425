package faults

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

func TestNothingIsListedTwice(t *testing.T) {
	ids, events := map[ID]bool{None: true}, map[trace.Kind]bool{}
	for _, f := range All {
		require.False(t, ids[f.ID], f.Effect)
		ids[f.ID] = true
		for _, e := range f.Events {
			require.False(t, events[e.Kind], e.Kind)
			events[e.Kind] = true
		}
	}
}

func TestFaultsHaveTheirWords(t *testing.T) {
	for _, f := range All {
		require.NotEmpty(t, f.Effect, f.ID)
		require.Equal(t, f.Kind.Bit != 0, f.Clause != "", f.Effect)
		if f.OnlyApplications {
			require.NotContains(t, []string{f.Kind.Option, f.Kind.Name}, "", f.Effect)
		} else if f.Letter != "" {
			require.NotContains(t, []string{f.Kind.Option, f.Kind.Name, f.Kind.Noun}, "", f.Effect)
		}
		for _, e := range f.Events {
			require.NotEqual(t, e.Words == "", e.Result == "", "%s needs either Words or a Result", e.Kind)
		}
	}
}

func TestLocktestExportsEveryKind(t *testing.T) {
	options, err := os.ReadFile("../../../locktest/options.go")
	require.NoError(t, err)
	for _, kind := range AllKinds.Members() {
		require.Regexp(t, `\b`+kind.Option+` += Fault\(faults\.Kind`+kind.Option+`\)`, string(options))
	}
}

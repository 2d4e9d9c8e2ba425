package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

func TestHintIsForTheOpenStep(t *testing.T) {
	const hint = "Hint\n### one\n### two\n### three"
	e, l := workshop.Exercises()[4], newLab(t)
	after := func(done int, last ...findings.Finding) (j findings.Judged) {
		for _, step := range e.Steps[:done] {
			j.Findings = append(j.Findings, findings.Finding{Step: step.LastCheck, Verdict: verdict.Holds})
		}
		j.Findings = append(j.Findings, last...)
		return j
	}
	sections := func(j findings.Judged) []string { return strings.Split(l.forOpenStep(hint, e, j), "\n### ")[1:] }
	for done, want := range []string{"one", "two", "three"} {
		failed := findings.Finding{Step: "rules", Group: done + 1, Verdict: verdict.Broken}
		require.Equal(t, []string{want}, sections(after(done, failed)))
	}
	require.Equal(t, []string{"one"}, sections(findings.Judged{Cause: cause.MissingMethod}))

	require.Equal(t, hint, l.forOpenStep(hint, e, after(3)))

	const notThisStep = "this step is not about"
	explored := findings.Finding{Step: "a check", Bounds: &explorer.Bounds{}, Verdict: verdict.Broken, Invariant: oracle.Told}
	require.NotContains(t, l.forOpenStep(hint, e, after(2, explored)), notThisStep)
	explored.Invariant = oracle.BoundedWait
	require.Contains(t, l.forOpenStep(hint, e, after(2, explored)), notThisStep)

	breaksContract := after(0, findings.Finding{Step: "the contract", Verdict: verdict.Broken})
	require.Equal(t, []string{"one"}, sections(breaksContract))
	require.Empty(t, l.whyFirstStep(e, breaksContract))

	doesNotCompile := findings.Judged{Compiler: "an error"}
	require.Equal(t, []string{"one"}, sections(doesNotCompile))
	require.Regexp(t, `step 1.*make exercise5.*hints.md`, l.whyFirstStep(e, doesNotCompile))
}

// A mistake in a later step can fail an earlier step's check, and that step's hint would replace the reader's code.
func TestHintForAnEarlierStepSaysToKeepLaterWork(t *testing.T) {
	l := newLab(t)
	t.Cleanup(func() { i18n.Use("") })
	for language, file := range map[string]string{"en": "hints.md", "zh": "hints.zh-CN.md"} {
		i18n.Use(language)
		for _, e := range workshop.Exercises()[3:5] {
			hints, err := e.Hints(l.Root)
			require.NoError(t, err)
			var judged findings.Judged
			for i, step := range e.Steps {
				for _, hint := range hints {
					title, _, _ := strings.Cut(l.forOpenStep(hint, e, judged), "\n### ")
					require.Equal(t, i < len(e.Steps)-1, strings.Contains(title, e.Folder+"/"+file), "step %d: %s", i+1, title)
				}
				judged.Findings = append(judged.Findings, findings.Finding{Step: step.LastCheck, Verdict: verdict.Holds})
			}
		}
	}
}

func TestEveryHintHasASectionForEachStep(t *testing.T) {
	root := newLab(t).Root
	for _, e := range workshop.All() {
		for _, name := range []string{"hints.md", "hints.zh-CN.md"} {
			text, err := os.ReadFile(filepath.Join(root, e.Folder, name))
			require.NoError(t, err)
			for _, hint := range strings.Split(string(text), "\n## ")[1:] {
				require.Equal(t, len(e.Steps), strings.Count(hint, "\n### "), "%s/%s", e.Folder, name)
			}
		}
	}
}

func TestFailedRulesFitTheColumnOfProgress(t *testing.T) {
	const column = 80 - 11 - 49 // the state, the number and the title come first
	defer i18n.Use(i18n.Language())
	for _, language := range []string{"en", "zh"} {
		i18n.Use(language)
		for _, c := range []struct {
			failed findings.Finding
			want   string
		}{
			{findings.Finding{Step: "the rest of the contract"}, i18n.Lookup("the contract")},
			{findings.Finding{Step: "the rules of step 2", Group: 2}, i18n.Sprintf("the rules of step %d", 2)},
			{findings.Finding{Step: "handoff", Race: "handoff"}, "handoff"},
		} {
			c.failed.Verdict = verdict.Broken
			name := failedStep(workshop.Exercises()[3], findings.Judged{Findings: []findings.Finding{c.failed}})
			require.Equal(t, c.want, name)
			require.LessOrEqual(t, drawing.Width(name), column, name)
		}
	}
}

package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

func TestHintIsForTheOpenStep(t *testing.T) {
	const hint = "Hint\n### one\n### two\n### three"
	e := workshop.Exercises()[4]
	after := func(done int, last ...userlock.Finding) (j userlock.Judged) {
		for _, step := range e.Steps[:done] {
			j.Findings = append(j.Findings, userlock.Finding{Step: step.LastCheck, Verdict: verdict.Holds})
		}
		j.Findings = append(j.Findings, last...)
		return j
	}
	for done, want := range []string{"one", "two", "three"} {
		failed := userlock.Finding{Step: "rules", Group: done + 1, Verdict: verdict.Broken}
		require.Equal(t, "Hint\n### "+want, forOpenStep(hint, e, after(done, failed)))
	}
	require.Equal(t, "Hint\n### one", forOpenStep(hint, e, userlock.Judged{Cause: cause.MissingMethod}))

	require.Equal(t, hint, forOpenStep(hint, e, after(3)))

	l := newLab(t)
	breaksContract := after(0, userlock.Finding{Step: "the contract", Verdict: verdict.Broken})
	require.Equal(t, "Hint\n### one", forOpenStep(hint, e, breaksContract))
	require.Empty(t, l.whyFirstStep(e, breaksContract))

	doesNotCompile := userlock.Judged{Compiler: "an error"}
	require.Equal(t, "Hint\n### one", forOpenStep(hint, e, doesNotCompile))
	require.Regexp(t, `step 1.*make exercise5.*hints.md`, l.whyFirstStep(e, doesNotCompile))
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

package userlock

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
)

// allCauses reads the causes from their source, so that a new one is tested, too. "" is a reason without a cause.
func allCauses(t *testing.T) []cause.Cause {
	source, err := os.ReadFile("../../model/cause/cause.go")
	require.NoError(t, err)
	causes := []cause.Cause{""}
	for _, constant := range regexp.MustCompile(`Cause = "(.+?)"`).FindAllSubmatch(source, -1) {
		causes = append(causes, cause.Cause(constant[1]))
	}
	require.Contains(t, causes, cause.UnclearKey)
	return causes
}

func TestNotJudgedEndsWithNextStep(t *testing.T) {
	const reason = "it cannot be judged"
	for _, why := range allCauses(t) {
		for _, lock := range []Lock{{Folder: "mine"}, {Program: "./mine"}} {
			o := outcome{exit: findings.Exit{Cause: why, Reason: reason}}
			o.Findings = []findings.Finding{{Bounds: &explorer.Bounds{}, Verdict: verdict.NotJudged, Cause: why, Reason: reason}}
			(&executable{named: lock, lock: lock.source("/lab")}).addNextSteps(&o)
			if why == cause.NeedsAdapter { // as the build does
				o.exit.Reason = lock.withNextStep(reason, gobuild.ProgramAdapter, lock.source("/lab"))
				o.Findings[0].Reason = o.exit.Reason
			}
			for _, judged := range []findings.Judged{{Cause: why, Reason: o.exit.Reason}, {Findings: o.Findings}} {
				c := lock.Conclude(judged)
				require.Equal(t, verdict.NotJudged, c.Verdict, why)
				require.NotEqual(t, c.Reason != reason, len(c.Guidance) == 1, "%s: one next step, in the reason or after it", why)
			}
		}
	}
}

func TestNextStepQuotesUnusualFolders(t *testing.T) {
	parent := t.TempDir()
	lock := Lock{Folder: ".", Dir: filepath.Join(parent, "shop")}
	for _, folder := range []string{"my lab", "实验（新）"} {
		step := lock.withNextStep("no", gobuild.ProgramAdapter, lock.source(filepath.Join(parent, folder)))
		require.Regexp(t, "copy `[^`]*"+folder+"/"+gobuild.ProgramAdapter+"` to ", step)
		require.Regexp(t, "`make -C '[^']*"+folder+"' judge ", step)
	}
}

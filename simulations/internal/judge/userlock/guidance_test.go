package userlock

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/oracle"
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
			o := outcome{exit: exit{cause: why, reason: reason}}
			o.Findings = []Finding{{Bounds: &explorer.Bounds{}, Verdict: verdict.NotJudged, Cause: why, Reason: reason}}
			(&executable{named: lock, lock: lock.source("/lab")}).addNextSteps(&o)
			if why == cause.NeedsAdapter { // as the build does
				o.exit.reason = lock.withNextStep(reason, gobuild.ProgramAdapter, lock.source("/lab"))
				o.Findings[0].Reason = o.exit.reason
			}
			for _, judged := range []Judged{{Cause: why, Reason: o.exit.reason}, {Findings: o.Findings}} {
				c := judged.Conclude(lock)
				require.Equal(t, verdict.NotJudged, c.Verdict, why)
				require.NotEqual(t, c.Reason != reason, len(c.Guidance) == 1, "%s: one next step, in the reason or after it", why)
				if step, found := nextSteps[why]; found && lock.Program == "" {
					require.Equal(t, []string{step}, c.Guidance, why)
				}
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

func TestReasonsOfTheConclusionHaveTheirOwnNextStep(t *testing.T) {
	exploration := func(v verdict.Verdict) []Finding {
		return []Finding{{Bounds: &explorer.Bounds{}, Verdict: v, Invariant: oracle.Exclusion, Checked: only(oracle.Told)}}
	}
	for why, judged := range map[cause.Cause]Judged{
		cause.SkippedSteps:     {Incomplete: true},
		cause.TooManySchedules: {Findings: exploration(verdict.Stopped)},
		cause.OtherPromise:     {Findings: exploration(verdict.Broken)},
	} {
		c := judged.Conclude(Lock{Bounds: explorer.Bounds{Check: only(oracle.Told)}})
		require.Equal(t, []string{nextSteps[why]}, c.Guidance, why)
	}
}

// A watchdog that never renews looks like none, and only the lock's author knows that it should have one.
func TestAdviceSaysWhetherARenewalWasSeen(t *testing.T) {
	for _, renews := range [][]string{nil, {"TryLock"}, {"Lock"}} {
		for _, longWork := range []verdict.Verdict{verdict.Holds, verdict.NotJudged} {
			c := Conclusion{Judged: Judged{Renews: renews}, Verdict: verdict.Holds, Races: []Finding{{Race: "long-work", Verdict: longWork}}}
			advice := strings.Join(c.GuidanceInMarkdown(), "\n")
			require.Equal(t, renews == nil, strings.Contains(advice, "\nThe judge saw no renewal. "), advice)
		}
	}
}

func TestNextStepsNameExistingPages(t *testing.T) {
	for why, step := range nextSteps {
		for _, page := range regexp.MustCompile(`simulations/\S+\.md`).FindAllString(step, -1) {
			require.FileExists(t, "../../../../"+page, why)
		}
	}
}

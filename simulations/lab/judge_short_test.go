package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/golden"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// results returns one result of each kind, without a run of the judge.
func results() []userlock.Judged {
	promises := []judge.Invariant{judge.OwnerOnly, judge.NoOrphan}
	with := func(findings ...userlock.Finding) userlock.Judged {
		return userlock.Judged{Methods: []string{"TryLock", "Unlock"}, Ignored: []string{"Extend"}, Key: "mine:order", Promises: promises, Findings: findings}
	}
	broken := func(race string, promise judge.Invariant, why cause.Cause) userlock.Finding {
		return userlock.Finding{Race: race, Verdict: verdict.Broken, Invariant: promise, Cause: why, Story: "(" + race + ")\n"}
	}
	holds := userlock.Finding{Race: "misdelete", Verdict: verdict.Holds}
	explored := userlock.Finding{Bounds: &explorer.Bounds{Actors: 2}, Checked: promises, Verdict: verdict.Holds, Schedules: 44}
	sequences := userlock.Finding{Sequences: true, Checked: promises, Verdict: verdict.Holds, Schedules: 1200, Length: 4}
	rule := userlock.Finding{RuleName: "two-names", Verdict: verdict.Broken, Rule: "A.", Message: "B", Asked: "contract/common.go:1"}
	reentrant := userlock.Finding{RuleName: "a shared lock", SharesObject: true, Verdict: verdict.Broken, Rule: "C.", Message: "D", Asked: rule.Asked}
	tooMany := userlock.Finding{Bounds: explored.Bounds, Checked: promises, Verdict: verdict.Stopped}
	return []userlock.Judged{
		with(holds, broken("overrun", judge.Exclusion, ""), explored, sequences, rule),
		with(broken("crash-before-expire", judge.NoOrphan, ""), broken("misdelete", judge.OwnerOnly, ""), explored, rule),
		with(broken("misdelete", judge.Sound, cause.DoesNotRelease), broken("handoff", judge.Sound, cause.DoesNotRelease), rule),
		with(userlock.Finding{Race: "misdelete", Verdict: verdict.NotJudged, Cause: cause.MissingFeature, Reason: "HPEXPIRE?"}),
		with(holds, explored, sequences, reentrant),
		with(broken("crash-before-expire", judge.NoOrphan, ""), tooMany),
	}
}

func TestJudgeResultIsShort(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	lock := userlock.Lock{Folder: "mine"}
	for _, language := range []string{"en", "zh"} {
		i18n.Use(language)
		all := ""
		for _, judged := range results() {
			c := judged.Conclude(lock)
			text := judgeText(lock, c, detail{}, false)
			require.LessOrEqual(t, strings.Count(text, "\n"), 28, text)
			for line := range strings.SplitSeq(text, "\n") {
				require.LessOrEqual(t, drawing.Width(line), markdown.Width, line)
			}
			if c.Verdict == verdict.Holds {
				require.NotContains(t, text, verdict.Broken.Word())
			}
			for _, show := range []detail{{}, {steps: true}, {rules: true}} {
				require.True(t, strings.HasSuffix(judgeText(lock, c, show, false), "\n"+verdictLine(c)+"\n"))
			}
			all += text + "\n"
		}
		golden.Require(t, "short."+language, all)
	}
}

func TestJudgeShowsDetailsOnRequest(t *testing.T) {
	lock := userlock.Lock{Folder: "mine"}
	text := func(result int, show detail) string {
		return judgeText(lock, results()[result].Conclude(lock), show, false)
	}
	require.Regexp(t, `(?s)overrun .*BROKEN\*.*1,200.*\n- B\n`, text(0, detail{steps: true}))
	require.Contains(t, text(0, detail{rules: true}), "\n- B\n")
	require.NotContains(t, text(0, detail{rules: true}), "overrun")
	require.Regexp(t, `(?s)\(crash-before-expire\).*\(misdelete\)`, text(1, detail{steps: true}))
	require.Equal(t, text(2, detail{}), text(2, detail{steps: true, rules: true}), "a lock without a release has no tables")
}

func TestEveryKindOfViolationHasARunInJSON(t *testing.T) {
	run := func(schedule string) *verdict.Report {
		return &verdict.Report{Schedule: schedule, Trace: trace.Trace{{Kind: trace.Entered, Actor: "A"}}}
	}
	const transcript = "     …\n    0s B    DEL name -> 1\n  0.5s B    TryLock() = true, nil\n"
	lock := userlock.Lock{Folder: "mine"}
	for name, f := range map[string]userlock.Finding{
		"a race":         {Race: "gc-pause", Invariant: judge.OwnerOnly, Run: run("")},
		"an exploration": {Bounds: &explorer.Bounds{}, Invariant: judge.OwnerOnly, Run: run("AB")},
		"a sequence":     {Sequences: true, Invariant: judge.OwnerOnly, Run: run("calls:a.try")},
		"a rule":         {RuleName: "two names", Rule: "A.", Admitted: true, Transcript: transcript},
		"a panic":        {RuleName: "two names", Rule: "A.", Cause: cause.Panic, Transcript: transcript, Run: &verdict.Report{}},
	} {
		f.Verdict = verdict.Broken
		judged := userlock.Judged{Promises: []judge.Invariant{judge.OwnerOnly}, Findings: []userlock.Finding{{Race: "misdelete", Verdict: verdict.Holds}, f}}
		c := judged.Conclude(lock)
		v := violationAsJSON(lock, c, c.Violations[0])
		require.NotEqual(t, v.Race == "", v.Schedule == "", name)
		require.Regexp(t, "^make replay .*(RACE="+v.Race+"|SCHEDULE="+v.Schedule+")$", v.Replay, name)
		require.NotEmpty(t, v.Timeline, name)
		require.NotEmpty(t, v.Events, name)
	}
	require.Equal(t, []jsonEvent{
		{Process: "B", Action: "DEL name", Result: "1"}, {Seconds: 0.5, Process: "B", Action: "TryLock()", Result: "true, nil"},
	}, eventsOfTranscript(transcript))
}

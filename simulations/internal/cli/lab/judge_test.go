package lab

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

func TestJudgeOutput(t *testing.T) {
	testlevel.Long(t)
	lab := labWithBuiltStages(t)
	text := lab.run(exitStatus(1), "judge", "stage2_owner_token", "2", "1", "0")
	golden.Require(t, "judge", text+"\n"+lab.run(exitStatus(1), "judge", "stage2_owner_token", "2", "1", "0", "", "", "", "all"))
	story := text[strings.Index(text, "    clock"):strings.Index(text, "  Consequence")]
	require.Contains(t, lab.run(nil, "replay-lock", "stage2_owner_token", "AAAtBA")+"\n", story, "a replay must print the same run")
	require.ErrorContains(t, lab.Run([]string{"replay-lock", "stage2_owner_token", "SCHEDULE=no"}, false), "is not a schedule")
	require.ErrorContains(t, lab.Run([]string{"replay-lock", "stage2_owner_token", "AAAAAAAAAAA"}, false), "is not enabled")
}

func TestJudgeRefusesBadInputWithStatus2(t *testing.T) {
	lab := newLab(t)
	require.Contains(t, lab.run(exitStatus(2), "judge", "../nowhere"), "../nowhere")
	require.Contains(t, lab.run(exitStatus(2), "judge", ""), "make judge LOCK=")
	require.Contains(t, lab.run(exitStatus(2), "judge", "stage3_lua", "9"), "ACTORS=9")
	require.Contains(t, lab.run(exitStatus(2), "judge", "stage3_lua", "", "", "", "safe"), `no promise "safe"`)
	require.Contains(t, lab.run(exitStatus(2), "judge", "stage3_lua", "", "", "", "", "", "some"), "RULES=some is unknown")
	require.Contains(t, lab.run(exitStatus(2), "judge", "stage3_lua", "", "", "", "", "", "", "some"), "SHOW=some")
}

// The reason why a lock cannot be judged is one sentence in the language of the output.
func TestJudgeExplainsAWrongFolder(t *testing.T) {
	testlevel.Long(t)
	t.Cleanup(func() { i18n.Use("") })
	lab := newLab(t)
	text := ""
	for _, folder := range []string{"../nowhere", "go.mod", ".", "simulations/internal/ui/drawing"} {
		lab.Language = ""
		text += lab.run(notJudged, "judge", folder) + "\n"
		lab.Language = "zh"
		require.NotRegexp(t, englishSentence, lab.run(notJudged, "judge", folder))
	}
	golden.Require(t, "wrong-folder", text)
}

func TestVerdictLine(t *testing.T) {
	for want, c := range map[string]conclusion.Conclusion{
		"holds":                    {Verdict: verdict.Holds},
		"BROKEN: owner-only, told": {Verdict: verdict.Broken, Broken: []oracle.Invariant{oracle.OwnerOnly, oracle.Told}},
		"not judged: it waits":     {Verdict: verdict.NotJudged, Reason: "it waits"},
		"not judged":               {Verdict: verdict.NotJudged, Reason: "the lock has\ntwo lines"},
	} {
		require.Equal(t, want, verdictLine(c))
	}
}

// A program in another language does not run in the process of the judge.
func TestJudgeNamesTheCauseOfSkippedSteps(t *testing.T) {
	judged := findings.Judged{Incomplete: true, Crash: "it panics", Findings: []findings.Finding{{Race: "misdelete", Verdict: verdict.Holds}}}
	lock := userlock.Lock{Folder: "mine"}
	ofLock := judgeText(lock, lock.Conclude(judged), detail{steps: true}, false)
	lock = userlock.Lock{Program: "./mine"}
	judged.Crash, judged.Reason = "", "the program has ended"
	ofProgram := judgeText(lock, lock.Conclude(judged), detail{steps: true}, false)
	golden.Require(t, "skipped-steps", ofLock+"\n"+ofProgram)
}

var runWithTwoHolders = &verdict.Report{Trace: trace.Trace{{Believe: "AB"}}}

// The embedded Redis may not support a command of the lock, while the server of REDIS_URL does.
func TestJudgeShowsVerdictsOfTheServerOnly(t *testing.T) {
	const reason = "the simulation does not support FCALL"
	lock := userlock.Lock{Folder: "mine"}
	judged := findings.Judged{Methods: []string{"TryLock", "Unlock"}, Key: "mine:order", Findings: []findings.Finding{
		{Race: "misdelete", Verdict: verdict.NotJudged, Reason: reason},
		{Bounds: &explorer.Bounds{Actors: 2}, Checked: []oracle.Invariant{oracle.OwnerOnly}, Verdict: verdict.NotJudged, Reason: reason},
		{Race: "misdelete", OnServer: true, Verdict: verdict.Broken, Invariant: oracle.OwnerOnly, Run: runWithTwoHolders, Story: "A deletes the lock of B\n"},
	}}
	text := judgeText(lock, lock.Conclude(judged), detail{steps: true}, false)
	require.Regexp(t, `(?m)^  misdelete .*not judged .*BROKEN$`, text)
	golden.Require(t, "server-only", text)

	judged.Findings = judged.Findings[:2]
	text = judgeText(lock, lock.Conclude(judged), detail{steps: true}, false)
	require.NotContains(t, text, "misdelete")
	require.True(t, strings.HasSuffix(text, "\nnot judged: "+reason+"\n"), text)
}

// A program that renews its lease has results only in real time.
func TestJudgeShowsARaceInRealTime(t *testing.T) {
	lock := userlock.Lock{Program: "./mine"}
	judged := findings.Judged{
		Methods: []string{"TryLock", "Unlock"}, RealTime: "the program sends EVAL between two calls", Promises: []oracle.Invariant{oracle.OwnerOnly},
		Findings: []findings.Finding{
			{Race: "misdelete", Verdict: verdict.NotOffered},
			{Race: "overrun", Verdict: verdict.NotOffered},
			{Race: "misdelete", OnServer: true, Verdict: verdict.Holds},
			{Race: "overrun", OnServer: true, Verdict: verdict.Broken, Invariant: oracle.Exclusion},
		},
	}
	text := judgeText(lock, lock.Conclude(judged), detail{steps: true}, false)
	require.Regexp(t, `(?m)^  race .* in real time$`, text)
	require.Regexp(t, `(?m)^  misdelete .* –  .* holds$`, text)
	require.Regexp(t, `(?m)^  overrun .* –  .* BROKEN\*$`, text)
	golden.Require(t, "real-time", text)

	for i := range judged.Findings[2:] {
		judged.Findings[2+i].Verdict, judged.Findings[2+i].Reason = verdict.NotJudged, "there is no server"
	}
	require.Equal(t, verdict.NotJudged, lock.Conclude(judged).Verdict)
}

// A race can break a promise that it is not about.
func TestRaceTableNamesOtherPromises(t *testing.T) {
	lock := userlock.Lock{Folder: "mine"}
	judged := findings.Judged{Methods: []string{"TryLock", "Unlock", "Lock"}, Findings: []findings.Finding{
		{Race: "misdelete", Verdict: verdict.Broken, Invariant: oracle.OwnerOnly},
		{Race: "handoff", Verdict: verdict.Broken, Invariant: oracle.OwnerOnly},
		{Race: "holder-crash", Verdict: verdict.Broken, Invariant: oracle.OwnerOnly},
		{Race: "wait-budget", Verdict: verdict.Holds},
		{Bounds: &explorer.Bounds{Actors: 2}, Checked: []oracle.Invariant{oracle.OwnerOnly}, Verdict: verdict.Holds},
	}}
	require.Regexp(t, `handoff, holder-crash \w+ owner-only`, raceTable(lock, lock.Conclude(judged)))
}

func TestRulesText(t *testing.T) {
	rules := []findings.Finding{
		{RuleName: "kept", Verdict: verdict.Holds},
		{RuleName: "broken", Verdict: verdict.Broken, Rule: "The lock works.", Message: "second Unlock: expected an error, got no error\n", Asked: "contract/common.go:1",
			Transcript: "    0s A    Unlock() = nil\n    0s A    Unlock() = nil\n"},
		{RuleName: "ended", Verdict: verdict.Broken, Rule: "Nothing panics.", Message: "The lock ends the process at lock.go:3:\npanic: no"},
		{RuleName: "no token", Verdict: verdict.NotOffered, Convention: true},
		{RuleName: "busy", Verdict: verdict.Broken, Convention: true, Rule: "A call.", Message: "a call: expected ErrBusy, got no error", Asked: "contract/concurrent.go:1"},
		{RuleName: "not judged", Verdict: verdict.NotJudged, Convention: true, Rule: "The other.", Reason: "it waits for a mutex"},
	}
	golden.Require(t, "rules", rulesText(rules, false)+"\n"+rulesText(rules, true))
}

// The assumptions of the pass already say that TryLock waits, and the advice that it returns an error.
func TestAPassDoesNotListTheRulesThatItExplainsElsewhere(t *testing.T) {
	rule := findings.Finding{Verdict: verdict.Broken, Rule: "TryLock returns false."}
	require.Contains(t, rulesNotKept([]findings.Finding{rule}), "TryLock")
	for _, rule.Cause = range []cause.Cause{cause.TryLockWaits, cause.RefusalIsError, cause.RefusalIsNil} {
		require.Empty(t, rulesNotKept([]findings.Finding{rule}))
	}
}

func TestTheWarningAboutASlowProgramAppearsOnceAndNotInAReplay(t *testing.T) {
	for race, want := range map[string]string{"": "It sleeps.\n", "misdelete": ""} {
		var out, notices strings.Builder
		report := (&Lab{Out: &out, Notices: &notices}).judgeReporter(userlock.Lock{Race: race})
		for range 2 {
			report(findings.Finding{Cause: cause.SlowProgram, Step: "It sleeps."})
		}
		require.Equal(t, want, notices.String())
		require.Empty(t, out.String(), "with FORMAT=json, it must have nothing but the result")
	}
}

// results returns one result of each kind, without a run of the judge.
func results() []findings.Judged {
	promises := []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan}
	with := func(all ...findings.Finding) findings.Judged {
		return findings.Judged{Methods: []string{"TryLock", "Unlock"}, Ignored: []string{"Extend"}, Key: "mine:order", Promises: promises, Findings: all}
	}
	broken := func(race string, promise oracle.Invariant, why cause.Cause) findings.Finding {
		return findings.Finding{Race: race, Verdict: verdict.Broken, Invariant: promise, Cause: why, Run: runWithTwoHolders, Story: "(" + race + ")\n"}
	}
	holds := findings.Finding{Race: "misdelete", Verdict: verdict.Holds}
	explored := findings.Finding{Bounds: &explorer.Bounds{Actors: 2}, Checked: promises, Verdict: verdict.Holds, Schedules: 44}
	sequences := findings.Finding{Sequences: true, Checked: promises, Verdict: verdict.Holds, Schedules: 1200, Length: 4}
	rule := findings.Finding{RuleName: "two-names", Verdict: verdict.Broken, Rule: "A.", Message: "B", Asked: "contract/common.go:1"}
	reentrant := findings.Finding{RuleName: "a shared lock", SharesObject: true, Cause: cause.Reentrant, Verdict: verdict.Broken, Rule: "C.", Message: "D", Asked: rule.Asked}
	tooMany := findings.Finding{Bounds: explored.Bounds, Checked: promises, Verdict: verdict.Stopped}
	return []findings.Judged{
		with(holds, broken("overrun", oracle.Exclusion, ""), explored, sequences, rule),
		with(broken("crash-before-expire", oracle.NoOrphan, ""), broken("misdelete", oracle.OwnerOnly, ""), explored, rule),
		with(broken("misdelete", oracle.Sound, cause.DoesNotRelease), broken("handoff", oracle.Sound, cause.DoesNotRelease), rule),
		with(findings.Finding{Race: "misdelete", Verdict: verdict.NotJudged, Cause: cause.MissingFeature, Reason: "HPEXPIRE?"}),
		with(holds, explored, sequences, reentrant),
		with(broken("crash-before-expire", oracle.NoOrphan, ""), tooMany),
	}
}

func TestJudgeResultIsShort(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	lock := userlock.Lock{Folder: "mine"}
	for _, language := range []string{"en", "zh"} {
		i18n.Use(language)
		all := ""
		for _, judged := range results() {
			c := lock.Conclude(judged)
			text := judgeText(lock, c, detail{}, false)
			require.LessOrEqual(t, strings.Count(text, "\n"), 30, text)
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
		return judgeText(lock, lock.Conclude(results()[result]), show, false)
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
	const transcript = "     …\n    0s B    DEL name -> 1\n  0.5s B    TryLock(10s) = true, nil\n"
	lock := userlock.Lock{Folder: "mine"}
	for name, f := range map[string]findings.Finding{
		"a race":         {Race: "gc-pause", Invariant: oracle.OwnerOnly, Run: run("")},
		"an exploration": {Bounds: &explorer.Bounds{}, Invariant: oracle.OwnerOnly, Run: run("AB")},
		"a sequence":     {Sequences: true, Invariant: oracle.OwnerOnly, Run: run("calls:a.try")},
		"a rule":         {RuleName: "two names", Rule: "A.", Admitted: true, Transcript: transcript},
		"a panic":        {RuleName: "two names", Rule: "A.", Cause: cause.Panic, Transcript: transcript, Run: &verdict.Report{}},
	} {
		f.Verdict = verdict.Broken
		judged := findings.Judged{Promises: []oracle.Invariant{oracle.OwnerOnly}, Findings: []findings.Finding{{Race: "misdelete", Verdict: verdict.Holds}, f}}
		c := lock.Conclude(judged)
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

func TestOnlyThePlainCommandStopsEarly(t *testing.T) {
	require.True(t, wantsShortResult(arguments{lock: "mine", rules: "all"}))
	for _, args := range []arguments{{show: showAll}, {format: "json"}, {actors: "2"}, {expiries: "1"}, {faults: "1"}, {promises: "told"}} {
		require.False(t, wantsShortResult(args), args)
	}
}

// Without a terminal, these lines stay in the output.
func TestProgressSaysThatItIsNoResult(t *testing.T) {
	for _, f := range []findings.Finding{{Step: "misdelete"}, {RuleName: "two names"}, {Sequences: true}, {Bounds: &explorer.Bounds{}}} {
		require.Regexp(t, "^In progress: .", progressOf(userlock.Lock{}, f))
	}
}

func TestProgressShowsAFigureThatKeepsGrowing(t *testing.T) {
	f := findings.Finding{Bounds: &explorer.Bounds{}, Schedules: math.MaxInt, Commands: 12345}
	require.Equal(t, "In progress: every interleaving: 12,345 commands so far", progressOf(userlock.Lock{}, f))
}

func TestLongReasonKeepsItsPathAndItsCommandWhole(t *testing.T) {
	path := strings.Repeat("我的 项目/", 10) + "program.go"
	require.Equal(t, "There is no verdict: copy\n"+path+"\nand run\n\n  make judge\n", longReason("copy `"+path+"` and run `make judge`"))
}

func TestReasonKeepsTheCaseOfItsFirstWord(t *testing.T) {
	lock, lab := userlock.Lock{Folder: "mine"}, newLab(t)
	for _, name := range []string{"simulations/docs", "docs", "lock.go", "école", "我的锁"} {
		for _, end := range []string{"", "; run `make judge`"} {
			reason := name + " has no Go files, " + strings.Repeat("and so on ", 8) + end
			c := lock.Conclude(findings.Judged{Reason: reason})
			require.Contains(t, judgeText(lock, c, detail{}, false), name+" has no Go files")
			require.Contains(t, lab.lockPage(lock, c).Summary[0], name+" has no Go files")
		}
	}
}

package lab

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/ui/drawing"
)

func TestBrokenRuleShowsTheTranscriptAndTheSteps(t *testing.T) {
	const transcript = "0.067s A    EVAL KEYS[1] = lock:{name} ARGV[1] = <token1> ARGV[2] = 200000000 (time.Duration) -> 1\n"
	judged := findings.Judged{Findings: []findings.Finding{
		{Step: "the rules of step 1", Verdict: verdict.Holds},
		{Step: "the rules of step 2", Group: 2, Verdict: verdict.Broken, Rule: "A rule.", Story: "A story.\n", Transcript: transcript},
	}}
	text := newLab(t).exerciseResult(workshop.Exercises()[4], workshop.Request{}, judged, wayOn{}, false)
	require.Contains(t, strings.Join(strings.Fields(text), " "), strings.Join(strings.Fields(transcript), " "))
	require.Contains(t, text, "Step 1 is done: renew. Step 2 of 3 is not done yet: stop.")
	requireFits(t, text, resultLines)
}

func TestOnlyAFailedCheckOfAStepOpensIt(t *testing.T) {
	for _, e := range workshop.Exercises()[3:5] {
		progress := func(failed findings.Finding) string {
			failed.Verdict = verdict.Broken
			return stepProgress(e, findings.Judged{Findings: []findings.Finding{failed}})
		}
		require.Empty(t, progress(findings.Finding{Step: "the contract"}))
		for _, race := range e.Earlier {
			require.Empty(t, progress(findings.Finding{Step: race, Race: race}), race)
		}
		for _, own := range []findings.Finding{{Race: e.Race}, {Race: map[int]string{4: "holder-crash", 5: "partition"}[e.Number]}, {Group: 1}, {Bounds: &explorer.Bounds{}}} {
			own.Step = "a check"
			require.NotEmpty(t, progress(own))
		}
	}
}

func TestOnlyTheOpenStepsPromiseKeepsItOpen(t *testing.T) {
	for number, own := range map[int]oracle.Invariant{4: oracle.BoundedWait, 5: oracle.Told} {
		e := workshop.Exercises()[number-1]
		var passed []findings.Finding
		for _, step := range e.Steps[:len(e.Steps)-1] {
			passed = append(passed, findings.Finding{Step: step.LastCheck, Verdict: verdict.Holds})
		}
		for _, promise := range []oracle.Invariant{oracle.OwnerOnly, oracle.Exclusion, oracle.NoOrphan, oracle.BoundedWait, oracle.Told} {
			failed := findings.Finding{Step: "a check", Verdict: verdict.Broken, Bounds: &explorer.Bounds{}, Invariant: promise}
			text := stepProgress(e, findings.Judged{Findings: append(passed, failed)})
			require.Equal(t, promise == own, strings.Contains(text, "not done yet"), "exercise %d, %s: %s", number, promise, text)
		}
	}
}

// A later check can still find a mistake in the last step's work.
func TestAFailureDoesNotCallTheLastStepDone(t *testing.T) {
	for _, e := range workshop.Exercises()[3:5] {
		var all []findings.Finding
		for _, step := range e.Steps {
			all = append(all, findings.Finding{Step: step.LastCheck, Verdict: verdict.Holds})
		}
		all = append(all, findings.Finding{Step: "the rest of the contract", Verdict: verdict.Broken})
		require.Empty(t, stepProgress(e, findings.Judged{Findings: all}), "exercise %d", e.Number)
	}
}

func TestAMissingMethodIsNamedOnce(t *testing.T) {
	e, unjudged := workshop.Exercises()[3], findings.Judged{Reason: "why"}
	lacking := findings.Judged{Reason: "REASON", Advice: "ADVICE", Cause: cause.MissingMethod}
	text := newLab(t).exerciseResult(e, workshop.Request{}, lacking, usualWayOn(e), false)
	require.Contains(t, text, lacking.Advice)
	require.NotContains(t, text, lacking.Reason, "it would repeat the advice")
	require.NotEqual(t, failedStep(e, unjudged), failedStep(e, lacking))
}

func requireFits(t *testing.T, text string, lines int) {
	t.Helper()
	require.LessOrEqual(t, height(text), lines, text)
	for line := range strings.Lines(text) {
		require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 80, text)
	}
}

func TestTaskIsPrintedForTheStarter(t *testing.T) {
	lab := newLab(t)
	for _, e := range workshop.All() {
		task, err := e.Task(lab.Root)
		require.NoError(t, err)
		starter, err := e.Starter(lab.Root)
		require.NoError(t, err)
		first, _, _ := strings.Cut(task, "\n")
		printsTask := func(request workshop.Request, files findings.Files, way wayOn) bool {
			judged := findings.Judged{Files: files, Findings: []findings.Finding{{Step: "the contract", Verdict: verdict.Broken}}}
			text := lab.exerciseResult(e, request, judged, way, false)
			printed := strings.Contains(strings.Join(strings.Fields(text), " "), plain.Replace(first))
			require.True(t, printed || request.Race != "" || strings.Contains(text, "SHOW=all"), "it says where the task is")
			return printed
		}
		require.True(t, printsTask(workshop.Request{}, starter, usualWayOn(e)), e.Title)
		require.False(t, printsTask(workshop.Request{}, findings.Files{e.File(): []byte("package exercise")}, usualWayOn(e)), e.Title)
		require.False(t, printsTask(workshop.Request{}, starter, wayOn{closing: "make next"}), e.Title)
		require.False(t, printsTask(workshop.Request{Race: e.Race}, starter, usualWayOn(e)), e.Title)
	}
}

// Each text that comes from the reader's code is longer than a screen here, in lines and in columns.
func TestLongResultsFitTheScreen(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		e := workshop.Exercises()[4]
		long := "ERROR " + strings.Repeat(strings.Repeat("word 字 ", 20)+strings.Repeat("x", 200)+"\n", 30)
		var run trace.Trace
		for i := range 200 {
			run = append(run, trace.Event{At: time.Duration(i) * time.Second, Kind: trace.Failed, Actor: "A", Call: fmt.Sprint("Call", i, "."), Error: "no"})
		}
		run[199].SetConflict(trace.Conflict{Kind: trace.KeyDeleted, Process: "B"}, 51)
		report := verdict.Report{Verdict: verdict.Broken, Trace: run, Schedule: strings.Repeat("AB", 100)}
		report.Violation = oracle.Violation{Invariant: oracle.OwnerOnly, Text: long}
		race := findings.Finding{Step: e.Race, Verdict: verdict.Broken, Invariant: oracle.OwnerOnly, Run: &report, Story: report.String()}
		rule := findings.Finding{Step: "the contract", Verdict: verdict.Broken, Rule: long, Story: long, Asked: "a.go:1",
			Transcript: strings.Repeat("    0s A    "+strings.Repeat("word ", 60)+"\n", 7)}
		for name, judged := range map[string]findings.Judged{
			"compiler": {Compiler: long},
			"reason":   {Reason: long},
			"crash":    {Crash: long, Findings: []findings.Finding{rule}},
			"rule":     {Findings: []findings.Finding{rule}},
			"race":     {Findings: []findings.Finding{race}},
		} {
			judged.Advice, judged.Printed = "ADVICE "+strings.Repeat("word ", 40), long
			view := lab.viewOf(e, workshop.Request{}, judged, usualWayOn(e))
			view.lines-- // as in make watch
			text := lab.resultText(view, false)
			requireFits(t, text, view.lines)
			require.Regexp(t, `(?s)ADVICE.*ERROR.*make hint5.*make exercise5 SHOW=all`, text, name)
			if name == "race" {
				require.Regexp(t, `(?s)Call50\..*Call199\..*<-`, text, "the conflict stays")
			}
		}
	})
}

// A starter fails with a timeline, and an answer has the longest list of checks.
func TestStartersAndAnswersFitTheScreen(t *testing.T) {
	testlevel.Long(t)
	lab := newLab(t)
	versions := func(e workshop.Exercise) []findings.Files {
		starter, noStarter := e.Starter(lab.Root)
		answer, noAnswer := e.Solution(lab.Root)
		require.NoError(t, errors.Join(noStarter, noAnswer))
		if e.Steps == nil {
			return []findings.Files{starter}
		}
		return []findings.Files{starter, answer}
	}
	together := lab.buildExercises(t.Context(), versions)
	defer together.Remove()
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, e := range workshop.All() {
			for _, files := range versions(e) {
				judged, err := e.Run(t.Context(), lab.Root, workshop.Request{Files: files, Together: together})
				require.NoError(t, err)
				text := lab.exerciseResult(e, workshop.Request{}, judged, wayOn{closing: "make next", next: e.Next}, false)
				requireFits(t, text, resultLines)
				require.Contains(t, text, judged.Last().Verdict.Word())
				if !judged.Done() {
					require.Regexp(t, `(?s)`+e.Race+`.*\n +0s `, text, "it shows the run")
				}
				t.Log("\n" + text)
			}
		}
	})
}

// This advice is long. It appears above a rule in exercise 4, and above a timeline in exercise 8.
func TestAdviceAboutAKeyLeftBehindFitsTheScreen(t *testing.T) {
	testlevel.Long(t)
	const forgetsLateSuccess = `
func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	if err := l.wait(ctx, ttl); err != nil {
		return err
	}
	return ctx.Err()
}`
	lab := newLab(t)
	versions := func(e workshop.Exercise) []findings.Files {
		if e.Number != 4 && e.Number != 8 {
			return nil
		}
		files, err := e.Solution(lab.Root)
		require.NoError(t, err)
		edits := strings.NewReplacer(") Lock(", ") wait(", "_ = l.release(ctx) //", "//")
		files[e.File()] = []byte(edits.Replace(string(files[e.File()])) + forgetsLateSuccess)
		return []findings.Files{files}
	}
	together := lab.buildExercises(t.Context(), versions)
	defer together.Remove()
	unwrapped := func(text string) string { return strings.Join(strings.Fields(text), "") }
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, e := range workshop.Exercises() {
			for _, files := range versions(e) {
				judged, err := e.Run(t.Context(), lab.Root, workshop.Request{Files: files, Together: together})
				require.NoError(t, err)
				require.Contains(t, judged.Advice, "ErrBusy")
				view := lab.viewOf(e, workshop.Request{}, judged, usualWayOn(e))
				view.lines-- // as in make watch
				text := lab.resultText(view, false)
				requireFits(t, text, view.lines)
				require.Contains(t, unwrapped(text), unwrapped(judged.Advice), "the advice is complete")
			}
		}
	})
}

func TestTheCauseOfAFailureFitsTheScreen(t *testing.T) {
	testlevel.Long(t)
	const pexpire = "redis.call('PEXPIRE', KEYS[1], ARGV[2])"
	const endOfNilAdvice = `0ifitdidn't\.|没有修改就返回0。`
	const afterError = "case err != nil: // try again in the next iteration"
	replace := strings.NewReplacer
	tokenInNew := replace("rand.Text()", "l.own", "&Lock{", "&Lock{own: rand.Text(), ", "type Lock struct {", "type Lock struct { own string")
	mistakes := map[int][]struct {
		edit       *strings.Replacer
		endOfCause string
	}{
		2: {
			{tokenInNew, `secondacquisitions|都是<token1>`},
			{replace("l.token = token", "l.token = rand.Text()"), `(toDEL\.|执行DEL。).*GETlock:\{stock\}-><token1>`},
		},
		3: {
			{replace("[]string{key(l.name)}", "[]string{l.name}"), `key\(l.name\).*"stock".*"lock:\{stock\}".*KEYS\[1\]=stock.*contract/common.go`},
			{replace("return 0", "return false"), endOfNilAdvice},
			{replace("return 0", "return"), endOfNilAdvice},
			{replace("return 0", ""), endOfNilAdvice},
			{replace("return redis.call('DEL', KEYS[1])", "redis.call('DEL', KEYS[1]) return"), endOfNilAdvice},
		},
		4: {
			{replace("Publish(ctx, key(l.name)", "Publish(ctx, l.name"), `LockandUnlock\.|频道名。`},
			{replace("return l.client.Publish", "return nil //"), `(wakeit\.|唤醒它。).*SUBSCRIBE.*unlock.lua.*<-`},
			{replace("\t\tselect {", "if left < 0 { l.client.Del(ctx, key(l.name)) }\nselect {"), `PTTLlock:\{stock\}->-2.*testSET.*ADEL`},
			{replace("l.release(ctx, l.token)", `l.release(ctx, l.token); l.token = ""`), `withoutanerror\.|或唯一标识。`},
		},
		5: {
			{replace(afterError, "case err != nil: return"), `tryagain.*afteranerror\.|再续期.*重置它。`},
			{replace(afterError, "case err != nil: expiry.Reset(timeLeft(sent, ttl))"), `afteranerror\.|重置它。`},
			{replace(afterError, "case err != nil: l.client.PExpire(context.Background(), key(l.name), ttl)"), `commandtimesout.*noreply|因暂停而超时`},
			{replace("return "+pexpire, pexpire), `iftheymatch\.|PEXPIRE的结果。`},
			{replace("return "+pexpire, pexpire+" return"), endOfNilAdvice},
		},
		10: {{replace("tx.SetStock", "db.SetStock"), `insteadofdb\.|不要用db。`}},
		15: {{replace("rand.Text()", "payment.OrderID+rand.Text()"), `asnew\..*paid60.*paid60|新的付款。`}},
	}
	lab := newLab(t)
	versions := func(e workshop.Exercise) (all []findings.Files) {
		for _, mistake := range mistakes[e.Number] {
			files, err := e.Solution(lab.Root)
			if e.Number == 15 { // this attempt leaves the starter's mistake in place
				files, err = e.Starter(lab.Root)
			}
			require.NoError(t, err)
			for name, text := range files {
				files[name] = []byte(mistake.edit.Replace(string(text)))
			}
			all = append(all, files)
		}
		return all
	}
	together := lab.buildExercises(t.Context(), versions)
	defer together.Remove()
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, e := range workshop.All() {
			for i, files := range versions(e) {
				judged, err := e.Run(t.Context(), lab.Root, workshop.Request{Files: files, Together: together})
				require.NoError(t, err)
				view := lab.viewOf(e, workshop.Request{}, judged, usualWayOn(e))
				view.lines-- // as in make watch
				text := lab.resultText(view, false)
				requireFits(t, text, view.lines)
				require.Regexp(t, mistakes[e.Number][i].endOfCause, strings.Join(strings.Fields(text), ""))
			}
		}
	})
}

func TestExerciseOnLocksShowsNoWrites(t *testing.T) {
	write := trace.Event{Kind: trace.Accepted, Actor: "A"}
	run := trace.Trace{write, {Kind: trace.Entered, Actor: "A"}, write, {Kind: trace.Entered, Actor: "B"}}
	run[3].SetConflict(trace.Conflict{Kind: trace.Overlap, Process: "A"}, 2)
	report := verdict.Report{Verdict: verdict.Broken, Trace: run}
	judged := findings.Judged{Findings: []findings.Finding{{Step: "a race", Verdict: verdict.Broken, Run: &report}}}
	for _, e := range workshop.Exercises() {
		text := newLab(t).exerciseResult(e, workshop.Request{}, judged, wayOn{}, false)
		require.Contains(t, text, "<- so is A")
		require.NotContains(t, text, drawing.Action(write))
	}
	require.Equal(t, 1, withoutWrites(run)[1].Against, "the conflict still points to its event")
	run[3].Against = 3
	require.Len(t, withoutWrites(run), 3, "a write that is part of the conflict stays")
}

func TestTaskNumbersTheStepsThatResultsName(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		for _, e := range workshop.Exercises()[3:5] {
			text := lab.taskAbove(exerciseView{Exercise: e, withTask: true}, false)
			steps := ""
			for i := range e.Steps {
				steps += fmt.Sprintf(`%d\. .+\n(   \S.*\n)*`, i+1)
			}
			require.Regexp(t, `\n\n`+steps+`\n.+\n\n- `, text, "the other rules keep their bullets")
		}
	})
}

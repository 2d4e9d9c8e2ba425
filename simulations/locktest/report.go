package locktest

import (
	"math"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// report runs a subtest for each promise and each race. It fails exactly if the verdict of make judge is not holds.
func report(t *testing.T, c userlock.Conclusion) {
	t.Helper()
	if c.Compiler != "" {
		t.Fatal(c.Compiler + summary(c))
	}
	r := reporter{Conclusion: c}
	for _, promise := range promises(c) {
		t.Run(string(promise), func(t *testing.T) {
			t.Helper() // so that the output names the line that calls TestLock
			r.promise(t, promise)
		})
	}
	for _, race := range c.Races {
		if race.Verdict != verdict.NotOffered {
			t.Run(race.Race, func(t *testing.T) {
				t.Helper()
				r.race(t, race)
			})
		}
	}
	if c.Verdict == verdict.NotJudged {
		t.Error(i18n.Sprintf("not judged: %s", c.Reason) + summary(c))
		return
	}
	text := c.Verdict.Word()
	if r.failed > 1 {
		text += "\n" + i18n.Text("To see the run of another subtest that fails, select it with -run.")
	}
	t.Log(text + summary(c))
}

// promises returns the broken promises, the worst first, and then the others.
func promises(c userlock.Conclusion) []judge.Invariant {
	all := slices.Clone(c.Broken)
	if len(c.Explorations) > 0 && !c.Unusable() {
		for _, promise := range c.Explorations[0].Checked {
			if !slices.Contains(all, promise) {
				all = append(all, promise)
			}
		}
	}
	return all
}

// reporter gives each subtest its result.
type reporter struct {
	userlock.Conclusion
	failed int // subtests
}

func (r *reporter) promise(t *testing.T, promise judge.Invariant) {
	t.Helper()
	if i := slices.Index(r.Broken, promise); i >= 0 {
		r.fail(t, r.Violations[i])
		return
	}
	for _, f := range r.Explorations {
		if f.Verdict != verdict.Broken && slices.Contains(f.Checked, promise) && !slices.Contains(f.Bounds.ExcuseDelays, promise) {
			t.Log(describe(f))
		}
	}
}

func (r *reporter) race(t *testing.T, race userlock.Finding) {
	t.Helper()
	switch {
	case race.Verdict == verdict.NotJudged && race.Reason == r.Reason: // which the test prints once
		t.SkipNow()
	case race.Verdict == verdict.NotJudged:
		t.Skip(i18n.Sprintf("not judged: %s", race.Reason))
	case !r.Counts(race):
		t.Skip(i18n.Text("the lock does not promise to hold here"))
	case race.Verdict == verdict.Broken:
		r.fail(t, race)
	}
}

// fail prints a run only in the first subtest that fails: that of the worst violation, or the one that -run selects.
func (r *reporter) fail(t *testing.T, f userlock.Finding) {
	t.Helper()
	r.failed++
	if r.failed > 1 {
		t.Fail()
		return
	}
	text := strings.TrimPrefix(f.Story, "\n") + "\n"
	if remark := f.Remark(); remark != "" {
		text += markdown.Wrap(remark) + "\n"
	}
	verdictLine := i18n.Sprintf("BROKEN: %s", f.Invariant) + " (" + f.Consequence().Word() + ")"
	t.Error(verdictLine + "\n\n" + text + i18n.Text("Again: ") + command(t.Name()))
}

// summary says what the verdict means, with the sentences of make judge.
func summary(c userlock.Conclusion) (text string) {
	for _, list := range append(c.Scope(), userlock.SentenceList{Heading: i18n.Text("Advice:"), Sentences: c.Guidance}) {
		if len(list.Sentences) > 0 {
			text += "\n" + list.Heading + "\n- " + strings.Join(list.Sentences, "\n- ")
		}
	}
	return text
}

// describe returns the result of an exploration, with the number of schedules if all were tried and could be counted.
func describe(f userlock.Finding) string {
	if f.Verdict != verdict.Holds || f.Schedules == math.MaxInt {
		return i18n.Sprintf("%s: %s", f.Bounds, f.Verdict.Word())
	}
	return i18n.Sprintf("%s: %s, %d schedules", f.Bounds, f.Verdict.Word(), f.Schedules)
}

// command returns the command that repeats a test. It works in every folder of the module.
func command(test string) string {
	again := "go test -run '" + userlock.TestPattern(test) + "'"
	if info, ok := debug.ReadBuildInfo(); ok {
		path := strings.TrimSuffix(info.Path, ".test")
		if path != "" && path != "command-line-arguments" { // go test lock_test.go
			again += " " + path
		}
	}
	return again
}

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

// report runs a subtest for each race and each promise. It fails exactly if the verdict of make judge is not holds.
func report(t *testing.T, c userlock.Conclusion) {
	t.Helper()
	if c.Compiler != "" {
		t.Fatal(c.Compiler)
	}
	for _, race := range c.Races {
		if race.Verdict == verdict.NotOffered {
			continue
		}
		t.Run(race.Race, func(t *testing.T) {
			t.Helper() // so that the output names the line that calls TestLock
			switch {
			case race.Verdict == verdict.NotJudged:
				t.Skip(i18n.Sprintf("not judged: %s", race.Reason))
			case !c.Counts(race):
				t.Skip(i18n.Text("BROKEN, but the lock does not promise to hold here"))
			case race.Verdict == verdict.Broken:
				fail(t, race)
			}
		})
	}
	var promises []judge.Invariant
	if len(c.Explorations) > 0 {
		promises = slices.Clone(c.Explorations[0].Checked)
	}
	for _, violation := range c.Violations {
		if !slices.Contains(promises, violation.Invariant) {
			promises = append(promises, violation.Invariant)
		}
	}
	for _, promise := range promises {
		t.Run(string(promise), func(t *testing.T) {
			t.Helper()
			for _, f := range c.Explorations {
				if f.Verdict != verdict.Broken && slices.Contains(f.Checked, promise) && !slices.Contains(f.Bounds.ExcuseDelays, promise) {
					t.Log(describe(f))
				}
			}
			for _, violation := range c.Violations {
				if violation.Invariant == promise {
					fail(t, violation)
				}
			}
		})
	}
	if c.Verdict == verdict.NotJudged {
		t.Error(i18n.Sprintf("not judged: %s", c.Reason))
	}
	if text := summary(c); text != "" {
		t.Log(text)
	}
}

// summary says what the verdict means, with the sentences of make judge.
func summary(c userlock.Conclusion) (text string) {
	for _, list := range []struct {
		heading   string
		sentences []string
	}{
		{i18n.Text("Tested:"), c.Tested}, {i18n.Text("Not tested:"), c.NotTested},
		{i18n.Text("Assumed:"), c.Assumptions}, {i18n.Text("Advice:"), c.Guidance},
	} {
		if len(list.sentences) > 0 {
			text += "\n" + list.heading + "\n- " + strings.Join(list.sentences, "\n- ")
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

func fail(t *testing.T, f userlock.Finding) {
	t.Helper()
	text := strings.TrimPrefix(f.Story, "\n") + "\n"
	if remark := f.Remark(); remark != "" {
		text += markdown.Wrap(remark) + "\n"
	}
	t.Errorf("BROKEN: %s (%s)\n\n%s%s", f.Invariant, f.Consequence().Word(), text, i18n.Text("Again: ")+command(t.Name()))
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

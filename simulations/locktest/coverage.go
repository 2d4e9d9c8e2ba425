package locktest

import (
	"fmt"
	"io"
	"strings"
	"time"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/faults"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// These say how far an exploration has got.
const (
	passes        = "all %s runs pass: %d processes, %s"
	passesInPart  = "%s runs pass, among them all with %d processes, %s"
	morePreempted = "not every run with more preemptions was tried, because the work limit was reached after %s steps; locktest.MaxSteps raises it"
	fewerPauses   = "pauses until a deadline ends or another process wakes were tried only in part, because they take too much work; locktest.MaxSteps tries all of them, up to its limit"
	manyWakeUps   = "a process woke up very often during a pause, as in polling; the pause was not tried up to each of these wake-ups"
	faultsLeft    = "faults that were not tried (see locktest.Faults): %s"
	cutOff        = "a goroutine was cut off %s after the last process had returned; what it does later was not tried"
	noneCutOff    = "no goroutine was cut off"
	stopped       = "not every run was tried: %s runs have used the work limit of %s steps"
	fittingLimit  = "locktest.Preemptions(%d) fits into it and passes; to try more, raise locktest.MaxSteps"
	fewerFaults   = "raise locktest.MaxSteps, or use locktest.Preemptions(0) with fewer faults or kinds in locktest.Faults"
	fewerExpiries = "raise locktest.MaxSteps, or use locktest.Preemptions(0) with locktest.Expiries(%d)"
	smallerTest   = "raise locktest.MaxSteps, or use fewer processes or steps"
	progressLine  = "%s: %s runs so far, %d%% of the work limit; preemptions: %d"
)

// describePass says which runs were tried. The result covers its bounds.
func describePass(result appcheck.Result, bounds appcheck.Bounds) string {
	runs := drawing.Thousands(result.Runs)
	if !result.Stopped && result.FewerPauses {
		return i18n.Sprintf(passesInPart, runs, result.Processes, bounds)
	}
	if !result.Stopped {
		return i18n.Sprintf(passes, runs, result.Processes, bounds)
	}
	bounds.Preemptions = result.Preemptions
	return i18n.Sprintf(passesInPart, runs, result.Processes, bounds) + "\n" +
		wrap(i18n.Sprintf(morePreempted, drawing.Thousands(result.Steps)))
}

// describeOmissions says what a pass does not cover.
func describeOmissions(result appcheck.Result, bounds appcheck.Bounds) (text string) {
	var untried []string
	for _, kind := range faults.AllKinds.Members() {
		if bounds.Faults == 0 || bounds.Kinds&kind.Bit == 0 {
			untried = append(untried, kind.Option)
		}
	}
	if len(untried) > 0 {
		text = wrap(i18n.Sprintf(faultsLeft, strings.Join(untried, i18n.TextIn("enumeration", ", ")))) + "\n"
	}
	if result.FewerPauses {
		text = wrap(i18n.Text(fewerPauses)) + "\n" + text
	}
	if result.SkipsWakeUps {
		text += wrap(i18n.Text(manyWakeUps)) + "\n"
	}
	if result.CutOff {
		return text + wrap(i18n.Sprintf(cutOff, trace.Seconds(result.FollowedFor)))
	}
	return text + i18n.Text(noneCutOff)
}

func wrap(text string) string { return strings.TrimSuffix(drawing.Fill(logColumns, text), "\n") }

// describeStop says that the work limit was too low, and which option helps.
func describeStop(result appcheck.Result, bounds appcheck.Bounds) string {
	advice := i18n.Text(smallerTest)
	switch {
	case result.Preemptions >= 0:
		advice = i18n.Sprintf(fittingLimit, result.Preemptions)
	case bounds.Faults > 0:
		advice = i18n.Text(fewerFaults)
	case bounds.Expiries > 1:
		advice = i18n.Sprintf(fewerExpiries, bounds.Expiries-1)
	}
	return i18n.Sprintf(stopped, drawing.Thousands(result.Runs), drawing.Thousands(bounds.MaxSteps)) + "\n" + wrap(advice)
}

const progressInterval = 5 * time.Second

// progress shows that a long exploration goes on. It does not use the log of the test, which go test prints only at
// the end, and which must begin with the result.
type progress struct {
	output io.Writer
	test   string
	shown  time.Time
}

func newProgress(output io.Writer, test string) *progress { return &progress{output, test, time.Now()} }

func (p *progress) show(soFar appcheck.Result) {
	if time.Since(p.shown) >= progressInterval {
		p.shown = time.Now()
		share := min(100, 100*soFar.Steps/soFar.WorkLimit)
		fmt.Fprintln(p.output, i18n.Sprintf(progressLine, p.test, drawing.Thousands(soFar.Runs), share, soFar.Preemptions+1))
	}
}

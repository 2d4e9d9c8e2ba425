package locktest

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// This file handles explorations that take a long time: it reports their
// progress and stops them before go test's timeout.

const (
	failureLine    = "... %s has found a failing run and is simplifying it"
	fasterAnswer   = "For a faster answer:"
	onePreemption  = "locktest.Preemptions(1) tries far fewer runs, but misses bugs that need two interruptions"
	shorterSleeps  = "shorten long sleeps, because everything that happens during them adds runs"
	shortSample    = "locktest.Sample(10*time.Second) tries only random runs, so it can miss any bug"
	twoPreemptions = "For a faster answer, use locktest.Preemptions(2). It skips the runs with more preemptions, and misses any bug that only those runs would lead to."
	startedLate    = "This test started late, because earlier tests used up the time: go test's timeout is %s for all of them. Run it alone with -run, or raise -timeout."
)

// These messages report how many runs were tried so far.
var (
	progressLine = counted{
		one:  i18n.Mark("... %s is still running: %s run so far"),
		many: i18n.Mark("... %s is still running: %s runs so far"),
	}
	sampleLine = counted{
		one:  i18n.Mark("... %s is still running: %s random run so far"),
		many: i18n.Mark("... %s is still running: %s random runs so far"),
	}
	timedOut = counted{
		one:  i18n.Mark("go test's timeout was about to expire after %s run. It passes, but the search is incomplete. To search longer, raise -timeout."),
		many: i18n.Mark("go test's timeout was about to expire after %s runs. They pass, but the search is incomplete. To search longer, raise -timeout."),
	}
	sampleIsCut = counted{
		one:  i18n.Mark("go test's timeout was about to expire after %s random run. It passes, but locktest.Sample(%s) asks for more time. Shorten it, or raise -timeout."),
		many: i18n.Mark("go test's timeout was about to expire after %s random runs. They pass, but locktest.Sample(%s) asks for more time. Shorten it, or raise -timeout."),
	}
)

const (
	progressInterval = 5 * time.Second
	adviceAfter      = 10 * time.Second
)

// progress shows that a long exploration is still running. It bypasses the
// test's log, because go test prints that only at the end and it must begin
// with the result.
type progress struct {
	output          io.Writer
	test            string
	bounds          appcheck.Bounds
	began, shown    time.Time
	advised         bool // during the required runs
	advisedOptional bool // during the optional runs
}

func newProgress(output io.Writer, test string, bounds appcheck.Bounds) *progress {
	return &progress{output: output, test: test, bounds: bounds, began: time.Now(), shown: time.Now()}
}

func (p *progress) show(soFar appcheck.Result) {
	if time.Since(p.shown) < progressInterval {
		return
	}
	p.shown = time.Now()
	if soFar.Simplifying {
		fmt.Fprintln(p.output, i18n.Sprintf(failureLine, p.test))
		return
	}
	runs := drawing.Thousands(soFar.Runs)
	if p.bounds.Sample > 0 {
		fmt.Fprintln(p.output, fmt.Sprintf(sampleLine.format(soFar.Runs), p.test, runs))
		return
	}
	text := fmt.Sprintf(progressLine.format(soFar.Runs), p.test, runs)
	if advice := p.nextAdvice(soFar); advice != "" {
		text += "\n" + advice
	}
	fmt.Fprintln(p.output, text) // in one write, because parallel tests share the output
}

// nextAdvice returns the advice that is due, or "". Each piece appears once.
// Once the search reaches the optional runs, it offers only to skip those. That
// is no promise of a pass, because one of them can still restart the search.
func (p *progress) nextAdvice(soFar appcheck.Result) string {
	switch {
	case time.Since(p.began) < adviceAfter, p.advisedOptional:
	case soFar.OnlyOptionalRunsLeft(p.bounds):
		p.advisedOptional = true
		return wrap(i18n.Text(twoPreemptions))
	case !p.advised:
		p.advised = true
		return adviseFasterTest(soFar, p.bounds)
	}
	return ""
}

// adviseFasterTest lists only the remedies that apply to this test.
func adviseFasterTest(result appcheck.Result, bounds appcheck.Bounds) string {
	var remedies []string
	if result.Processes > 2 {
		remedies = append(remedies, i18n.Sprintf(twoProcesses, result.Processes))
	}
	if result.Sleeps {
		remedies = append(remedies, i18n.Text(shorterSleeps))
	}
	if bounds.Preemptions > 1 {
		remedies = append(remedies, i18n.Text(onePreemption))
	}
	text := i18n.Text(fasterAnswer)
	for _, remedy := range append(remedies, i18n.Text(shortSample)) {
		lines := strings.TrimSuffix(drawing.Fill(logColumns-2, remedy), "\n")
		text += "\n- " + strings.ReplaceAll(lines, "\n", "\n  ")
	}
	return text
}

// binaryStart approximates the time at which go test's timeout started.
var binaryStart = time.Now()

// timeout is go test's time limit as seen by one call to Explore. With -timeout
// 0, it is the zero value.
type timeout struct {
	total time.Duration // shared by all tests
	stop  time.Time     // shortly before the test binary would panic
	left  time.Duration // from the start of the call until stop
}

// timeoutOf returns t's timeout. It reserves a tenth of it, up to ten seconds,
// for the last run and the package's other tests. All explorations stop at the
// same time.
func timeoutOf(t *testing.T) timeout {
	deadline, ok := t.Deadline()
	if !ok {
		return timeout{}
	}
	total := deadline.Sub(binaryStart)
	stop := deadline.Add(-min(total/10, 10*time.Second))
	return timeout{total, stop, time.Until(stop)}
}

// describe explains that the timeout stopped an exploration before it finished
// its required runs, and suggests what to do.
func (limit timeout) describe(result appcheck.Result, bounds appcheck.Bounds) string {
	var lines []string
	if limit.left < min(limit.total/2, max(adviceAfter, bounds.Sample)) {
		lines = append(lines, wrap(i18n.Sprintf(startedLate, trace.Seconds(limit.total.Round(100*time.Millisecond)))))
	}
	switch runs := drawing.Thousands(result.Runs); {
	case result.Runs == 0 && len(lines) > 0: // the test got no time at all
	case bounds.Sample > 0:
		lines = append(lines, wrap(fmt.Sprintf(sampleIsCut.format(result.Runs), runs, bounds.Sample)))
	default:
		lines = append(lines, wrap(fmt.Sprintf(timedOut.format(result.Runs), runs)), adviseFasterTest(result, bounds))
	}
	return strings.Join(lines, "\n")
}

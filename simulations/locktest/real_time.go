package locktest

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// This file handles explorations that take a long time: it reports their
// progress and stops them before go test's timeout.

const (
	progressLine = "... %s is still running: %s runs, %d%% of the work limit"
	sampleLine   = "... %s is still running: %s random runs so far"
	fasterAnswer = "For a faster answer, use two processes, remove long sleeps, or add locktest.Sample(10*time.Second), which tries random runs for that long."
	timedOut     = "go test's timeout was about to expire after %s runs. They pass, but the search is incomplete."
	sampleIsCut  = "go test's timeout was about to expire after %s random runs. They pass, but locktest.Sample(%s) asks for more time. Shorten it, or raise -timeout."
	startedLate  = "This test started late, because earlier tests used up the time: go test's timeout is %s for all of them. Run it alone with -run, or raise -timeout."
)

const (
	progressInterval = 5 * time.Second
	adviceAfter      = 10 * time.Second
)

// progress shows that a long exploration is still running. It bypasses the
// test's log, because go test prints that only at the end and it must begin
// with the result.
type progress struct {
	output       io.Writer
	test         string
	samples      bool
	began, shown time.Time
	advised      bool
}

func newProgress(output io.Writer, test string, sample time.Duration) *progress {
	return &progress{output: output, test: test, samples: sample > 0, began: time.Now(), shown: time.Now()}
}

func (p *progress) show(soFar appcheck.Result) {
	if time.Since(p.shown) < progressInterval {
		return
	}
	p.shown = time.Now()
	runs := drawing.Thousands(soFar.Runs)
	if p.samples {
		fmt.Fprintln(p.output, i18n.Sprintf(sampleLine, p.test, runs))
		return
	}
	text := i18n.Sprintf(progressLine, p.test, runs, min(100, 100*soFar.Steps/soFar.WorkLimit))
	if !p.advised && time.Since(p.began) >= adviceAfter {
		p.advised = true
		text += "\n" + wrap(i18n.Text(fasterAnswer))
	}
	fmt.Fprintln(p.output, text) // in one write, because parallel tests share the output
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
		lines = append(lines, wrap(i18n.Sprintf(sampleIsCut, runs, bounds.Sample)))
	default:
		lines = append(lines, wrap(i18n.Sprintf(timedOut, runs)), wrap(i18n.Text(fasterAnswer)))
	}
	return strings.Join(lines, "\n")
}

package userlock

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/password"
	"redislocklab/simulations/internal/ui/commands"
)

// command prepares a child process for the request.
func (p *executable) command(ctx context.Context, r examine.Request) (*exec.Cmd, error) {
	r.Command = p.adapter
	r.Dir = cmp.Or(r.Dir, p.lock.Root)
	if r.Program == "" && r.Word == "" { // the lock sees REDIS_URL, but the judge has not reserved that database
		r.Offline = true
	}
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	child := exec.CommandContext(ctx, p.Path, "-test.run="+TestPattern(p.Test), "-test.timeout=0")
	child.Env = append(os.Environ(), examine.RequestVariable+"="+string(text))
	child.Env = append(child.Env, childreport.Environment(p.reportFile())...)
	child.Env = append(child.Env, "GOGC=100") // a lock that leaks memory is noticed only after a garbage collection
	if r.Test == "" {
		child.Dir = p.temp // files that the lock writes are removed with it
	} else { // the user's settings must not hide a data race or make it look like an exit of the lock
		child.Env = append(child.Env, "GORACE="+os.Getenv("GORACE")+" halt_on_error=0 log_path=stderr")
	}
	if r.Program != "" {
		child.Env = append(child.Env, "TMPDIR="+p.temp, "TMP="+p.temp)
	} else if r.Checklist != nil || p.named.Exercise { // any other package in Go may need the address to initialize itself
		child.Env = commands.WithoutAddress(child.Env)
	}
	child.WaitDelay = 10 * time.Second // for processes that the lock may have started, which keep the output open
	return child, nil
}

func (p *executable) reportFile() string { return filepath.Join(p.temp, "report.json") }

// TestPattern returns the value of go test's flag -run that selects only the test with that name.
func TestPattern(name string) string {
	var patterns []string
	for part := range strings.SplitSeq(name, "/") {
		patterns = append(patterns, "^"+regexp.QuoteMeta(part)+"$")
	}
	return strings.Join(patterns, "/")
}

// run waits for the child process and flushes its outputs. Its exit status is no error.
func run(child *exec.Cmd, outputs ...*password.Writer) error {
	err := child.Run()
	for _, output := range outputs {
		err = cmp.Or(err, output.Flush())
	}
	if exit := new(exec.ExitError); errors.As(err, &exit) || errors.Is(err, exec.ErrWaitDelay) {
		return nil
	}
	return err
}

// outcome is what a child process has reported, and how it has ended.
type outcome struct {
	examine.Results
	ending childreport.Ending // if the lab has ended it
	exit   findings.Exit      // if it has not finished
}

func (o outcome) needsRealTime() bool {
	return o.ending.Kind == childreport.NeedsRealTime || o.ending.Kind == childreport.MetLimit
}

// read returns the latest report of the child.
func (p *executable) read() (childreport.Report, examine.Results, error) {
	report, err := childreport.Read(p.reportFile())
	r := examine.Results{Remaining: math.MaxInt} // before the first step
	if err == nil && report.Results != nil {
		err = json.Unmarshal(report.Results, &r)
	}
	return report, r, err
}

// judge runs a child process until it ends, and passes the current step to progress.
func (p *executable) judge(ctx context.Context, r examine.Request, progress func(findings.Finding)) (outcome, error) {
	_ = os.Remove(p.reportFile()) // of the previous child
	child, err := p.command(ctx, r)
	if err != nil {
		return outcome{}, err
	}
	child.Env = append(child.Env, intercept.PatienceVariable+"="+p.named.patience().String())
	var output headTailBuffer
	masked := &password.Writer{To: &output}
	child.Stdout, child.Stderr = masked, masked
	stop := make(chan struct{})
	var follower sync.WaitGroup
	follower.Go(func() { p.follow(progress, stop) })
	err = run(child, masked)
	close(stop)
	follower.Wait() // or the progress line could appear below the result
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return outcome{}, err
	}
	return p.outcome(output.String(), child.ProcessState)
}

// follow passes the current step to progress, four times a second until stop is closed.
func (p *executable) follow(progress func(findings.Finding), stop <-chan struct{}) {
	warned := false
	for {
		select {
		case <-stop:
			return
		case <-time.After(time.Second / 4):
		}
		report, r, err := p.read()
		if why := whySlow(report); why != "" && !warned {
			warned = true
			progress(findings.Finding{Cause: cause.SlowProgram, Step: why})
		}
		if err == nil && len(r.Findings) > 0 {
			progress(currentStep(r))
		}
	}
}

// currentStep returns the step to show as progress. If a long lease slows the races down, that is only a title that says so.
func currentStep(r examine.Results) findings.Finding {
	f := findings.Judged{Findings: []findings.Finding{r.Last()}}.Printable().Last()
	if f.OnServer && r.Choice.IsLonger() {
		return findings.Finding{Step: i18n.Sprintf("%s (the races take longer with a TTL of %s)", f.Race, r.Choice.TTL)}
	}
	if f.OnServer && r.ConstantLease > findings.LeaseOfTest {
		return findings.Finding{Step: i18n.Sprintf("%s (races take longer with a lease of %s)", f.Race, trace.Seconds(r.ConstantLease))}
	}
	return f
}

// whySlow says why judging a program will take very long and what to change. It returns "" if there is no sign of that.
func whySlow(r childreport.Report) string {
	switch {
	case r.TrySleeps > 0:
		return i18n.Sprintf(`A refused "try" sleeps for about %s, so judging can take an hour or more. `+
			`Turn off the lock's retries, so that "try" returns false at once.`, trace.Seconds(r.TrySleeps))
	case r.Restarts:
		return i18n.Text(`The program seems to keep state between runs, so the judge now restarts it often, which can take an hour or more. ` +
			`Check that "try" returns false for a busy lock instead of an error, and that "new" clears every variable that refers to an earlier lock.`)
	}
	return ""
}

// outcome combines the report of a child process with the explanation of how it ended.
func (p *executable) outcome(output string, state *os.ProcessState) (outcome, error) {
	report, r, err := p.read()
	if err != nil {
		return outcome{}, err
	}
	o := outcome{Results: r, ending: report.Ending}
	o.Printed = p.lock.RealPaths(output)
	switch {
	case o.Remaining == 0:
	case state.ExitCode() < 0: // killed, though not by the judge
		o.exit.Cause, o.exit.Reason = cause.Killed, i18n.Sprintf("the system killed the judge's process (%s); is there enough memory?", state)
	case secondRegistration.MatchString(output):
		o.Printed = ""
		o.exit.Cause, o.exit.Reason = cause.RegistersTwice, i18n.Sprintf("%s registers a name in a package that all simulated processes share", p.culprit().Name())
	default:
		o.Printed, o.exit = p.explainExit(report.Ending, output)
	}
	o.exit.Culprit, o.exit.Calls = p.culprit(), report.Ending.Calls
	if o.Last().Sequences {
		o.exit.Sequence = childreport.LastMark(p.reportFile())
	}
	o.Printed = examine.OfLastRun(o.Printed)
	p.addNextSteps(&o)
	p.lacks = cmp.Or(report.Lacks, p.lacks)
	o.withdrawReactions(p.lacks)
	return o, nil
}

// headTailBuffer keeps the beginning and the end of a process's output. The output may be endless, and
// its end says how the process ended.
type headTailBuffer struct{ head, tail []byte }

func (b *headTailBuffer) Write(p []byte) (int, error) {
	const headSize, tailSize = 1 << 16, 1 << 21
	rest := p
	if room := headSize - len(b.head); room > 0 {
		n := min(room, len(p))
		b.head, rest = append(b.head, p[:n]...), p[n:]
	}
	b.tail = append(b.tail, rest...)
	if len(b.tail) > 2*tailSize {
		b.tail = append(b.tail[:0], b.tail[len(b.tail)-tailSize:]...)
	}
	return len(p), nil
}

func (b *headTailBuffer) String() string { return string(b.head) + string(b.tail) }

// withdrawReactions withdraws what may only be the reaction of the lock to a feature that the embedded Redis lacks.
func (o *outcome) withdrawReactions(feature string) {
	if feature == "" {
		return
	}
	report := verdict.OfMissingFeature(feature)
	if o.exit.Crashed() && !o.Last().OnServer {
		o.exit = findings.Exit{Cause: report.Cause, Reason: report.Reason}
	}
	for i, f := range o.Findings {
		if mayBeReaction(f) {
			f.Message, f.Transcript, f.Admitted = "", "", false
			o.Findings[i] = f.With(report)
		}
	}
}

// mayBeReaction reports whether a missing feature can explain a finding. Other runs notice that by themselves.
func mayBeReaction(f findings.Finding) bool {
	return f.Verdict == verdict.Broken && !f.OnServer && (f.Invariant == oracle.Sound || f.Rule != "")
}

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
	"time"

	"redislocklab/simulations/foreign"
	"redislocklab/simulations/foreign/standin"
	"redislocklab/simulations/translate"
)

// program is a lock that was built together with the judge. Each start is a child process.
type program struct {
	foreign.Program
	lock foreign.Lock
	temp string // its folder, and the working directory of the child

	named   Lock   // as the user has named it
	adapter string // the command of an adapter in Go, which the child starts in place of Lock.Program
}

func (l Lock) build(ctx context.Context, root string) (p *program, err error) {
	p = &program{lock: l.source(root), named: l}
	if p.temp, err = os.MkdirTemp("", "redislocklab"); err != nil {
		return nil, err
	}
	if file := l.goAdapter(root); file != "" {
		if p.adapter, err = p.buildAdapter(ctx, file); err != nil {
			p.remove()
			return nil, err
		}
	}
	if !l.needsBuild() {
		p.Homes, p.Test = []string{p.lock.Folder}, cmp.Or(l.Test, childTest)
		p.Path, err = os.Executable()
		return p, err
	}
	if built, found := l.Together.find(p.lock); found {
		p.Program = built
		return p, nil
	}
	if p.Program, err = p.lock.Build(ctx, p.temp); err != nil {
		p.remove()
		if refusal := new(foreign.Refusal); errors.As(err, &refusal) {
			refusal.Sentence = l.withNextStep(refusal.Sentence, refusal.Adapter, p.lock)
		}
		return nil, err
	}
	return p, nil
}

// source returns what to build.
func (l Lock) source(root string) foreign.Lock {
	folder := l.Folder
	if !filepath.IsAbs(folder) {
		folder = filepath.Join(cmp.Or(l.Dir, root), folder)
	}
	return foreign.Lock{Root: root, Dir: l.Dir, Folder: folder, Files: l.Files, Constructor: l.Constructor}
}

func (p *program) remove() { _ = os.RemoveAll(p.temp) }

// refused returns the result for a lock that could not be built. Other errors it passes on.
func refused(err error) (Judged, error) {
	if refusal := new(foreign.Refusal); errors.As(err, &refusal) {
		if refusal.Compiler != "" {
			return Judged{Compiler: refusal.Compiler, Reason: "the lock does not compile"}, nil
		}
		return Judged{Reason: refusal.Sentence}, nil
	}
	return Judged{}, err
}

// command prepares a child process for the request.
func (p *program) command(ctx context.Context, r request) (*exec.Cmd, error) {
	r.Files = nil // they are built in
	r.Command = cmp.Or(p.adapter, r.Program)
	r.Language = translate.Language()
	r.Dir = cmp.Or(r.Dir, p.lock.Root)
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	child := exec.CommandContext(ctx, p.Path, "-test.run="+TestPattern(p.Test), "-test.timeout=0")
	child.Env = append(os.Environ(), requestVariable+"="+string(text))
	child.Env = append(child.Env, "GOGC=100") // a lock that leaks memory is noticed only after a garbage collection
	if r.Test == "" {
		child.Dir = p.temp // files that the lock writes are removed with it
	}
	if r.Program != "" {
		child.Env = append(child.Env, "TMPDIR="+p.temp, "TMP="+p.temp)
	}
	child.WaitDelay = 10 * time.Second // for processes that the lock may have started, which keep the output open
	return child, nil
}

// TestPattern returns the value of go test's flag -run that selects only the test with that name.
func TestPattern(name string) string {
	var patterns []string
	for part := range strings.SplitSeq(name, "/") {
		patterns = append(patterns, "^"+regexp.QuoteMeta(part)+"$")
	}
	return strings.Join(patterns, "/")
}

// run waits for the child process. Its exit status is no error.
func run(child *exec.Cmd) error {
	err := child.Run()
	if exit := new(exec.ExitError); errors.As(err, &exit) || errors.Is(err, exec.ErrWaitDelay) {
		return nil
	}
	return err
}

// judge runs the child process until it ends, and passes the current step to progress. remaining is
// the number of steps that it has not finished, because the lock ended the process in one of them.
func (p *program) judge(ctx context.Context, r request, patience time.Duration, progress func(Finding)) (j Judged, remaining int, err error) {
	r.Results = filepath.Join(p.temp, "results.json")
	_ = os.Remove(r.Results) // of the previous child
	child, err := p.command(ctx, r)
	if err != nil {
		return Judged{}, 0, err
	}
	child.Env = append(child.Env, standin.PatienceVariable+"="+patience.String())
	var output headTailBuffer
	child.Stdout, child.Stderr = &output, &output
	stop := make(chan struct{})
	go follow(r.Results, progress, stop)
	err = run(child)
	close(stop)
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return Judged{}, 0, err
	}
	return p.judged(r.Results, output.String(), child.ProcessState)
}

// follow passes the current step to progress, four times a second until stop is closed.
func follow(file string, progress func(Finding), stop <-chan struct{}) {
	for {
		select {
		case <-stop:
			return
		case <-time.After(time.Second / 4):
		}
		if r, err := readResults(file); err == nil && len(r.Findings) > 0 {
			progress(Judged{Findings: r.Findings[len(r.Findings)-1:]}.printable().Last())
		}
	}
}

// judged combines the results of a child process with the explanation of how it ended.
func (p *program) judged(file, output string, end *os.ProcessState) (j Judged, remaining int, err error) {
	r, err := readResults(file)
	if errors.Is(err, os.ErrNotExist) { // it ended before the first step
		r.Remaining = math.MaxInt
	} else if err != nil {
		return Judged{}, 0, err
	}
	j = r.Judged
	j.Printed = p.lock.RealPaths(output)
	switch {
	case r.Remaining == 0:
	case end.ExitCode() < 0: // killed, though not by the judge
		j.Reason = "the system ended the judge's process (" + end.String() + "); is there enough memory?"
	case secondRegistration.MatchString(output):
		j.Printed, j.Reason = "", registersTwice
	default:
		j.Printed, j.Reason, j.Crash = p.explainExit(output)
	}
	p.named.addNextSteps(&j, p.lock)
	j.Printed = ofLastRun(j.Printed)
	if feature, err := os.ReadFile(lacksFile(file)); err == nil {
		j.excuse(string(feature))
	}
	return j, r.Remaining, nil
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
	if b.tail = append(b.tail, rest...); len(b.tail) > 2*tailSize {
		b.tail = append(b.tail[:0], b.tail[len(b.tail)-tailSize:]...)
	}
	return len(p), nil
}

func (b *headTailBuffer) String() string { return string(b.head) + string(b.tail) }

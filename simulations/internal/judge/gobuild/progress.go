package gobuild

import (
	"context"
	"regexp"
	"strings"
	"sync"
	"time"
)

// Progress says how far a go command has come. The zero value means that it has ended.
type Progress struct {
	Module string // that is being downloaded; "": packages are being compiled
	Number int    // of that module or of the latest package, from 1
	Total  int    // packages to compile; the number of modules is unknown
	OfLock bool   // the packages are those of the lock, which follow those of the judge
}

type progressKey struct{}

// WithProgress returns a context with which a build calls report once a second, while a go command takes long to
// download or compile. The calls of one build do not overlap, and end before it returns.
func WithProgress(ctx context.Context, report func(Progress)) context.Context {
	return context.WithValue(ctx, progressKey{}, report)
}

// quickBuild is how long a go command can take without a report.
const quickBuild = 2 * time.Second

// buildLog receives the standard error of a go command. With -v, that names each package that it compiles.
type buildLog struct {
	ofLock bool // see Progress

	mu   sync.Mutex
	text strings.Builder
}

var (
	packageLine  = regexp.MustCompile(`(?m)^([\w./~+-]+)\n`)
	downloadLine = regexp.MustCompile(`(?m)^go: downloading (.*)\n`)
)

func (l *buildLog) Write(text []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(text)
}

func (l *buildLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// messages returns the log without the names of the compiled packages.
func (l *buildLog) messages() string { return packageLine.ReplaceAllString(l.String(), "") }

// progress calls stale for the packages that are not compiled yet, but only after the downloads.
func (l *buildLog) progress(stale func() []string) Progress {
	if packageLine.MatchString(l.String()) {
		all := map[string]bool{}
		for _, path := range stale() {
			all[path] = true
		}
		started := packageLine.FindAllStringSubmatch(l.String(), -1) // stale lacks those that were finished before it
		for _, line := range started {
			all[line[1]] = true
		}
		return Progress{Number: len(started), Total: len(all), OfLock: l.ofLock}
	}
	if modules := downloadLine.FindAllStringSubmatch(l.String(), -1); modules != nil {
		return Progress{Module: modules[len(modules)-1][1], Number: len(modules)}
	}
	return Progress{}
}

// follow reports the progress until stop is called, if ctx asks for that. It calls stale at most once.
func (l *buildLog) follow(ctx context.Context, stale func(context.Context) []string) (stop func()) {
	report, wanted := ctx.Value(progressKey{}).(func(Progress))
	if !wanted {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	staleOnce := sync.OnceValue(func() []string { return stale(ctx) })
	var reporter sync.WaitGroup
	reported := false
	reporter.Go(func() {
		for wait := quickBuild; ; wait = time.Second {
			select {
			case <-ctx.Done():
				return
			case <-time.After(wait):
			}
			if p := l.progress(staleOnce); p.Number > 0 && ctx.Err() == nil {
				report(p)
				reported = true
			}
		}
	})
	return func() {
		cancel()
		reporter.Wait()
		if reported {
			report(Progress{})
		}
	}
}

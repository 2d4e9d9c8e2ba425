package userlock

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"

	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/password"
)

// executable is a lock that was built together with the judge. Each start is a child process.
type executable struct {
	gobuild.Program
	lock gobuild.Lock
	temp string // its folder, and the working directory of the child

	named   Lock   // as the user has named it
	adapter string // the command of an adapter in Go, which the child starts in place of Lock.Program
	lacks   string // the first feature that a child has used and the embedded Redis lacks
}

// build builds the lock. The caller must remove the result.
func (l Lock) build(ctx context.Context, root string) (*executable, error) {
	temp, err := os.MkdirTemp("", "redislocklab")
	if err != nil {
		return nil, err
	}
	p := &executable{lock: l.source(root), named: l, temp: temp}
	if err := p.build(ctx); err != nil {
		p.remove()
		return nil, err
	}
	return p, nil
}

func (p *executable) build(ctx context.Context) (err error) {
	l := p.named
	if file := l.goAdapter(p.lock.Root); file != "" {
		p.adapter, err = p.buildAdapter(ctx, file)
		if err != nil {
			return err
		}
	}
	if !l.needsBuild() {
		p.Homes, p.Test = []string{p.lock.Folder}, cmp.Or(l.Test, examine.TestName)
		p.Path, err = os.Executable()
		return err
	}
	if built, found := l.Together.find(p.lock); found {
		p.Program = built
		return nil
	}
	p.Program, err = p.lock.Build(ctx, p.temp)
	if refusal := new(gobuild.Refusal); errors.As(err, &refusal) {
		refusal.Sentence = l.withNextStep(refusal.Sentence, refusal.Adapter, p.lock)
	}
	return err
}

// source returns what to build.
func (l Lock) source(root string) gobuild.Lock {
	folder := l.Folder
	if !filepath.IsAbs(folder) {
		folder = filepath.Join(cmp.Or(l.Dir, root), folder)
	}
	return gobuild.Lock{Root: root, Dir: l.Dir, Folder: folder, Files: l.Files, Constructor: l.Constructor}
}

func (p *executable) remove() { _ = os.RemoveAll(p.temp) }

// refused returns the result for a lock that could not be built. Other errors it passes on.
func refused(err error) (findings.Judged, error) {
	if refusal := new(gobuild.Refusal); errors.As(err, &refusal) {
		// Both texts may quote an address from the source code.
		refusal.Compiler, refusal.Sentence = password.Mask(refusal.Compiler), password.Mask(refusal.Sentence)
		if refusal.Compiler != "" {
			return findings.Judged{Compiler: refusal.Compiler, Cause: refusal.Cause(), Reason: i18n.Text("the lock does not compile")}.Printable(), nil
		}
		return findings.Judged{Cause: refusal.Cause(), Reason: refusal.Sentence}.Printable(), nil
	}
	return findings.Judged{}, err
}

// Together has the locks that were built as one program. Build the locks in the repository that way if there are
// several to judge, and set Lock.Together.
type Together struct {
	temp     string
	programs map[string]gobuild.Program // by builtFrom
}

// BuildTogether builds these locks. Those that do not compile are built again when they run, which then says why.
func BuildTogether(ctx context.Context, root string, locks []Lock) (*Together, error) {
	temp, err := os.MkdirTemp("", "redislocklab")
	if err != nil {
		return nil, err
	}
	t := &Together{temp, map[string]gobuild.Program{}}
	sources := make([]gobuild.Lock, len(locks))
	for i, l := range locks {
		sources[i] = l.source(root)
	}
	programs, err := gobuild.BuildTogether(ctx, temp, sources)
	if err != nil {
		t.Remove()
		return nil, err
	}
	for i, program := range programs {
		if program.Path != "" {
			t.programs[builtFrom(sources[i])] = program
		}
	}
	return t, nil
}

// Remove removes the program. t may be nil.
func (t *Together) Remove() {
	if t != nil {
		_ = os.RemoveAll(t.temp)
	}
}

// find returns the program of a lock, if it was built. t may be nil.
func (t *Together) find(lock gobuild.Lock) (program gobuild.Program, found bool) {
	if t != nil {
		program, found = t.programs[builtFrom(lock)]
	}
	return program, found
}

// builtFrom returns the same text for the same source code.
func builtFrom(lock gobuild.Lock) string {
	text, _ := json.Marshal(lock)
	return string(text)
}

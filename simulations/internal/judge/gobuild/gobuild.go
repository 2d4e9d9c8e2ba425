// Package gobuild builds a lock in any folder together with the judge. It rebuilds the lock's package for
// each simulated process, because processes share no variables. Start with Lock.Build in this file.
//
//   - build_env.go prepares files that only the go command sees, and runs it; progress.go follows it.
//   - module.go writes the go.mod of the program, with workspace.go.
//   - packages.go finds the packages of the lock, resolves their names, and refuses those that cannot be judged.
//   - shared.go selects the packages that are compiled only once, such as large libraries.
//   - refusal.go lists all causes of a refusal, and refuses locks for other Redis clients.
//   - entrypoint.go finds the function New or Subject, or a handler of the ticket shop.
//   - state.go finds the package variables that can differ between processes.
//   - rebuild.go writes a package for one process, with intercept.go and source.go.
//   - program.go writes and builds the program, for one lock or for several.
//   - adapter.go builds a lock with any client as a program of its own.
//
// The rebuilt packages call package intercept.
//
// # What the processes share
//
// Each process has a copy of the lock's package, and of the packages that only it imports. The processes have the same host name,
// and different results of os.Getpid. Mutexes from sync are replaced, because the simulated clock cannot advance while a
// goroutine waits for one. The goroutines that a copy starts catch their panics, so that the result can show the run.
//
// The processes share libraries with 128 KB of source code or more, including their imports, or with assembly. They also share
// packages that use cgo or register flags, metrics or protobuf types, and whatever a shared package imports. Packages that import
// a Redis client, even indirectly, are always copied, with their internal packages. go-redis and the lab's other dependencies
// come from the module cache, unless the lab is in the project's vendor folder too.
package gobuild

import (
	"cmp"
	"context"
	"os"
	"path/filepath"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
)

// Lock is a folder with a lock's package.
type Lock struct {
	Root   string            // of the lab: the folder of its go.mod
	Dir    string            // messages give paths from here; "": Root
	Folder string            // in this repository or anywhere
	Files  map[string][]byte // replace the folder's Go files and scripts; nil: use those

	Constructor string // the function that returns a lock; "": New, or Subject; "Buy": a handler of the ticket shop
}

// Program is a lock that was built together with the judge.
type Program struct {
	Path  string
	Test  string   // the name of the test that judges the lock
	Homes []string // the folders of the rebuilt packages, the lock's first
}

// Build writes the program into the folder temp, and nothing into the folders of the lock and the lab.
// The error is a *Refusal if the lock is the reason.
func (l Lock) Build(ctx context.Context, temp string) (Program, error) {
	env, err := l.buildEnv(ctx, temp)
	if err != nil {
		return Program{}, err
	}
	judge, err := env.judgePackages(ctx)
	if err != nil {
		return Program{}, err
	}
	lock, err := env.rebuildAll(ctx, judge, 0)
	if err != nil {
		return Program{}, err
	}
	path := executable(temp)
	return lock.program(path), link(ctx, path, []*part{lock})
}

// resolve makes the folders absolute, and checks that the lock's exists.
func (l Lock) resolve() (_ Lock, err error) {
	l.Root, err = filepath.Abs(l.Root)
	if err != nil {
		return l, err
	}
	l.Folder, err = filepath.Abs(l.Folder)
	if err != nil {
		return l, err
	}
	if target, err := filepath.EvalSymlinks(l.Folder); err == nil {
		l.Folder = target
	}
	if info, err := os.Stat(l.Folder); err != nil {
		return l, refuse(noSource, i18n.Sprintf("there is no folder %s", l.Relative(l.Folder)))
	} else if !info.IsDir() {
		return l, refuse(noSource, i18n.Sprintf("%s is a file; LOCK must be the folder of a package", l.Relative(l.Folder)))
	} else if _, err := os.ReadDir(l.Folder); err != nil {
		return l, refuse(noSource, i18n.Sprintf("%s cannot be read", l.Relative(l.Folder)))
	}
	return l, nil
}

// Relative returns the path of a file as refusals name it.
func (l Lock) Relative(path string) string { return sourcecode.Relative(cmp.Or(l.Dir, l.Root), path) }

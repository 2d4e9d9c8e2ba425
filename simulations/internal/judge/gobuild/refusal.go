package gobuild

import (
	"bytes"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

// Refusal is the error for a lock that cannot be judged.
type Refusal struct {
	Sentence string // the reason, in the language of the output
	Compiler string // the full output of the compiler, if that is the reason
	Adapter  string // with which the lock can be judged: PackageAdapter or ProgramAdapter; "": none helps
	kind     refusalKind
}

func (r *Refusal) Error() string { return r.Sentence }

// Cause returns "" if no decision depends on the kind of refusal.
func (r *Refusal) Cause() cause.Cause {
	switch {
	case r.Compiler != "":
		return cause.DoesNotCompile
	case r.Adapter != "":
		return cause.NeedsAdapter
	case r.kind == noSource:
		return cause.NoSource
	}
	return ""
}

// refusalKind lets tests tell refusals apart without their wording.
type refusalKind int

const (
	noSource       refusalKind = iota + 1 // the folder or the file is missing or unreadable, or has no Go code
	invalidPackage                        // the go command cannot load a package, and names no line
	compilerError                         // Refusal.Compiler has the errors
	downloadError                         // of a required module; this is not the fault of the lock
	noModule                              // an adapter has no go.mod
	newerGo                               // than the one that runs the lab
	wrongClient                           // than go-redis v9
	notRebuildable                        // a package main, or one with cgo or assembly
	noEntrypoint                          // the function New or Subject is missing, or has another type
)

func refuse(kind refusalKind, sentence string) error { return refuseWithout("", kind, sentence) }

// refuseWithout returns a Refusal that this adapter avoids.
func refuseWithout(adapter string, kind refusalKind, sentence string) error {
	return &Refusal{Sentence: sentence, Adapter: adapter, kind: kind}
}

// oldClient matches the import paths of go-redis before version 9, and of the first releases of version 9.
var oldClient = regexp.MustCompile(`^(?:github\.com/go-redis/redis|gopkg\.in/redis)(?:[/.]v\d+)?$`)

// otherClients are the import paths of other libraries.
var otherClients = map[string]string{
	"github.com/gomodule/redigo/redis":       "redigo",
	"github.com/garyburd/redigo/redis":       "redigo",
	"github.com/redis/rueidis":               "rueidis",
	"github.com/redis/rueidis/rueidiscompat": "rueidis",
	"github.com/mediocregopher/radix/v3":     "radix",
	"github.com/mediocregopher/radix/v4":     "radix",
	"github.com/valkey-io/valkey-go":         "valkey-go",
}

// otherClient returns the name of the Redis client with that import path, or "" if it is go-redis v9 or no client.
func otherClient(path string) string {
	if oldClient.MatchString(path) {
		return path
	}
	return otherClients[path]
}

func isClient(path string) bool { return path == redisPackage || otherClient(path) != "" }

// isPartOfClient reports whether a package is another client than go-redis v9, or below one.
func isPartOfClient(importPath string) bool {
	for ; strings.Contains(importPath, "/"); importPath = path.Dir(importPath) {
		if otherClient(importPath) != "" {
			return true
		}
	}
	return false
}

// refuseClient returns a *Refusal if the path is that of a Redis client that the simulation cannot replace.
func refuseClient(culprit cause.Culprit, path string) error {
	if name := otherClient(path); name != "" {
		return refuseWithout(ProgramAdapter, wrongClient, i18n.Sprintf("%s uses %s instead of go-redis v9", culprit.Name(), name))
	}
	return nil
}

// checkClient refuses a lock that uses another Redis client than the judge. It reads only the imports, because the
// go command would download that client first.
func (env *buildEnv) checkClient() error {
	var imports []string
	for _, path := range env.sourceFiles() {
		text, err := env.read(path)
		if err != nil {
			continue // the go command says why
		}
		file, _ := parser.ParseFile(token.NewFileSet(), path, text, parser.ImportsOnly)
		if file == nil || bytes.HasPrefix(text, []byte("//go:build ignore")) { // such as an adapter
			continue
		}
		for _, i := range file.Imports {
			imported, _ := strconv.Unquote(i.Path.Value)
			imports = append(imports, imported)
		}
	}
	if slices.Contains(imports, redisPackage) { // it may have an adapter
		return nil
	}
	for _, path := range imports {
		if err := refuseClient(env.culprit(), path); err != nil {
			return err
		}
	}
	return nil
}

// sourceFiles returns the paths of the lock's Go files without tests.
func (env *buildEnv) sourceFiles() (paths []string) {
	if env.Files != nil {
		for name := range env.Files {
			paths = append(paths, filepath.Join(env.Folder, name))
		}
	} else {
		paths, _ = filepath.Glob(filepath.Join(env.Folder, "*.go"))
	}
	slices.Sort(paths)
	return slices.DeleteFunc(paths, func(path string) bool { return filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") })
}

// packageOf returns the path of the package that declares a type, or a pointer to it.
func packageOf(t types.Type) string {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	if named, ok := types.Unalias(t).(*types.Named); ok && named.Obj().Pkg() != nil {
		return named.Obj().Pkg().Path()
	}
	return ""
}

package gobuild

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
)

// judgePackage judges the lock. The lab and the lock share the packages that it imports.
const (
	judgePackage = "redislocklab/simulations/internal/judge/examine"
	locksPackage = "redislocklab/simulations/locks"
	redisPackage = "github.com/redis/go-redis/v9"
)

// listedPackage has the fields of go list that are needed here.
type listedPackage struct {
	ImportPath, Dir, Name, Export string
	Standard                      bool
	Module                        *listedModule

	GoFiles, CgoFiles, EmbedFiles, SFiles, HFiles []string

	Imports, Deps []string
	ImportMap     map[string]string
	Error         *struct{ Pos, Err string }
}

type listedModule struct {
	Path, GoVersion string
	Main            bool
	Replace         *struct{ Version string } // "": by a folder
}

// rebuiltPackage is a package that is rebuilt for the processes: the lock's own, and those that only the
// lock imports, unless they are shared.
type rebuiltPackage struct {
	*listedPackage
	number      int // of the lock in the program
	index       int // in packages.rebuilt
	files       []*ast.File
	types       *types.Package
	info        *types.Info
	mutableVars map[*types.Var]bool // package variables that can change, or differ between processes
	perProcess  bool                // each process needs a package of its own
}

// judgePackages are the packages that the judge imports. The locks in a program share them, and they are not rebuilt.
type judgePackages struct {
	all   map[string]*listedPackage
	set   *token.FileSet
	types types.Importer
}

// packages are all packages that a lock needs.
type packages struct {
	*judgePackages
	number  int               // of the lock in the program
	rebuilt []*rebuiltPackage // in the order of their imports, the lock last
	lock    *rebuiltPackage
	manual  string // the path of the page about locks, as the user knows it
}

// judgePackages lists the packages that the judge imports.
func (env *buildEnv) judgePackages(ctx context.Context) (*judgePackages, error) {
	list, err := env.list(ctx, "-export", "-deps", judgePackage)
	if err != nil {
		return nil, err
	}
	p := &judgePackages{all: map[string]*listedPackage{}, set: token.NewFileSet()}
	for _, next := range list {
		p.all[next.ImportPath] = next
	}
	// The importer reads the compiler's export data.
	p.types = importer.ForCompiler(p.set, "gc", func(path string) (io.ReadCloser, error) {
		if found := p.all[path]; found != nil && found.Export != "" {
			return os.Open(found.Export)
		}
		return nil, fmt.Errorf("no package %s", path)
	})
	return p, nil
}

// packages lists and type-checks the packages that the lock needs. number is that of the lock in the program. The error
// is a *Refusal if the lock does not compile, or uses something that cannot be rebuilt.
func (env *buildEnv) packages(ctx context.Context, judge *judgePackages, number int) (*packages, error) {
	list, err := env.listLock(ctx, judge)
	if err != nil {
		return nil, err
	}
	p := &packages{judgePackages: judge, number: number, manual: printable.ProtectPath(env.Relative(filepath.Join(env.Root, manual)))}
	list = slices.DeleteFunc(list, func(next *listedPackage) bool {
		ofJudge := judge.all[next.ImportPath] != nil && !env.isLock(next)
		return next.Standard || ofJudge
	})
	shared := env.sharedPackages(list)
	for _, next := range list {
		if shared.has(next.ImportPath) && next.Error == nil {
			continue
		}
		if err := env.checkRebuildable(next); err != nil {
			return nil, err
		}
		p.rebuilt = append(p.rebuilt, &rebuiltPackage{listedPackage: next, number: number, index: len(p.rebuilt)})
		if env.isLock(next) {
			p.lock = p.rebuilt[len(p.rebuilt)-1]
		}
	}
	if p.lock == nil {
		return nil, fmt.Errorf("go list does not name the package in %s", env.Folder)
	}
	if err := p.listMore(ctx, env); err != nil {
		return nil, err
	}
	for _, c := range p.rebuilt {
		if err := p.typeCheck(env, c); err != nil {
			return nil, err
		}
	}
	return p, nil
}

func (env *buildEnv) isLock(p *listedPackage) bool {
	unresolved := p.Dir == "" && p.ImportPath == "."
	return p.Dir == env.Folder || unresolved
}

// listLock lists the lock's package after its dependencies. It omits them if the lock imports only packages of the judge,
// as most do, because loading them takes several times longer.
func (env *buildEnv) listLock(ctx context.Context, judge *judgePackages) ([]*listedPackage, error) {
	list, err := env.list(ctx, "-find", ".")
	if err == nil && len(list) == 1 && list[0].Error == nil && env.importsOnly(list[0], judge) {
		return list, nil
	}
	return env.list(ctx, "-deps", ".")
}

// importsOnly reports whether the judge has all imports of a package. Internal packages do not count, because only
// go list -deps reports that importing them is forbidden.
func (env *buildEnv) importsOnly(p *listedPackage, judge *judgePackages) bool {
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(token.NewFileSet(), env.actualPath(filepath.Join(p.Dir, name)), nil, parser.ImportsOnly)
		if err != nil {
			return false
		}
		for _, spec := range file.Imports {
			if path, _ := strconv.Unquote(spec.Path.Value); judge.all[path] == nil || strings.Contains(path, "internal") {
				return false
			}
		}
	}
	return true
}

func (env *buildEnv) list(ctx context.Context, args ...string) (all []*listedPackage, err error) {
	output, err := env.goCommand(ctx, append([]string{"list", "-e",
		"-json=ImportPath,Dir,Name,Export,Standard,Module,GoFiles,CgoFiles,EmbedFiles,SFiles,HFiles,Imports,Deps,ImportMap,Error"}, args...)...)
	for decoder := json.NewDecoder(bytes.NewReader(output)); err == nil && decoder.More(); {
		next := new(listedPackage)
		err = decoder.Decode(next)
		if err == nil && next.Error != nil {
			err = downloadRefusal(next.Error.Err)
		}
		all = append(all, next)
	}
	return all, err
}

// checkRebuildable returns a *Refusal if a package cannot be rebuilt.
func (env *buildEnv) checkRebuildable(p *listedPackage) error {
	name, isLock := "package "+p.ImportPath, env.isLock(p)
	if isLock {
		name = env.Relative(env.Folder)
	}
	switch {
	case p.Error != nil && strings.HasPrefix(p.Error.Err, "# "):
		return env.compilerRefusal(p.Error.Err)
	case p.Error != nil:
		if isLock && strings.HasPrefix(p.Error.Err, "no Go files in ") {
			return refuse(noSource, i18n.Sprintf("%s has no Go files; LOCK must be the folder of the lock's package", name))
		}
		err := strings.TrimSpace(strings.ReplaceAll(p.Error.Err, env.Folder, env.Relative(env.Folder)))
		if file, position, found := strings.Cut(p.Error.Pos, ":"); found {
			return env.compilerRefusal(file + ":" + position + ": " + err)
		}
		return refuse(invalidPackage, name+": "+strings.Split(err, "\n")[0])
	case env.obstacle(p) != "":
		return refuseWithout(ProgramAdapter, notRebuildable,
			i18n.Sprintf("%s uses %s, and cannot be built once for each process", name, env.obstacle(p)))
	case len(p.GoFiles) == 0:
		return refuse(noSource, i18n.Sprintf("%s has no Go files except tests", name))
	case isLock && p.Name == "main":
		return refuseWithout(ProgramAdapter, notRebuildable, i18n.Sprintf("%s is a package main, which cannot be imported", name))
	}
	return nil
}

// listMore lists the imports of the rebuilt packages that the judge does not have.
func (p *packages) listMore(ctx context.Context, env *buildEnv) error {
	var missing []string
	for _, c := range p.rebuilt {
		for _, path := range c.Imports {
			if path != "unsafe" && path != "C" && p.all[path] == nil && p.findRebuilt(path) == nil && !slices.Contains(missing, path) {
				missing = append(missing, path)
			}
		}
	}
	if missing == nil {
		return nil
	}
	list, err := env.list(ctx, append([]string{"-export"}, missing...)...)
	if slices.ContainsFunc(list, func(next *listedPackage) bool { return next.Export == "" && next.Error == nil }) {
		list, err = env.list(ctx, append([]string{"-export", "-deps"}, missing...)...) // one of their imports has the error
	}
	for _, next := range list {
		if next.Error != nil && err == nil {
			err = env.checkRebuildable(next)
		}
		p.all[next.ImportPath] = next
	}
	return err
}

// findRebuilt returns the rebuilt package with that path, or nil.
func (p *packages) findRebuilt(path string) *rebuiltPackage {
	for _, c := range p.rebuilt {
		if c.ImportPath == path {
			return c
		}
	}
	return nil
}

func (p *packages) Import(path string) (*types.Package, error) {
	if c := p.findRebuilt(path); c != nil {
		return c.types, nil
	}
	return p.types.Import(path)
}

// typeCheck parses a package and resolves its names.
func (p *packages) typeCheck(env *buildEnv, c *rebuiltPackage) error {
	var errs []error
	for _, name := range c.GoFiles {
		path := filepath.Join(c.Dir, name)
		text, err := env.read(path)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(p.set, path, text, parser.ParseComments|parser.SkipObjectResolution)
		if list := (scanner.ErrorList)(nil); errors.As(err, &list) {
			errs = append(errs, list[0])
		}
		c.files = append(c.files, file)
	}
	if errs != nil {
		return env.compilerRefusal(errors.Join(errs...).Error())
	}
	c.info = &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}, Implicits: map[ast.Node]types.Object{},
	}
	config := types.Config{Importer: vendorImporter{p, c.ImportMap}, Error: func(err error) { errs = append(errs, err) }}
	c.types, _ = config.Check(c.ImportPath, p.set, c.files, c.info)
	if errs != nil {
		return env.compilerRefusal(errors.Join(errs...).Error())
	}
	return nil
}

// vendorImporter translates the import paths of a package that imports vendored packages.
type vendorImporter struct {
	*packages
	importMap map[string]string
}

func (v vendorImporter) Import(path string) (*types.Package, error) {
	return v.packages.Import(cmp.Or(v.importMap[path], path))
}

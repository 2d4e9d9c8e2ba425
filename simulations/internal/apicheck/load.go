package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
)

// architecture is fixed, so that the snapshot does not depend on the computer.
const architecture = "amd64"

var privatePath = regexp.MustCompile(`/(internal|exercise\d*|exercise_\w+)(/|$)`)

// isPublic reports whether users are meant to import a package.
func isPublic(path, name string) bool {
	return name != "main" && !privatePath.MatchString(path)
}

// listedPackage is a package as go list describes it.
type listedPackage struct {
	ImportPath, Name, Dir string
	GoFiles               []string
	ImportMap             map[string]string
	Module                struct{ Main bool }
}

// loader checks declarations from source, which is much faster than compiling for each system.
type loader struct {
	positions *token.FileSet
	parsed    map[string]*ast.File // by path
}

func newLoader() *loader { return &loader{token.NewFileSet(), map[string]*ast.File{}} }

// load returns the public packages of the modules, and the internal ones that they import, by import path.
func (l *loader) load(modules []string, system string) (map[string]*types.Package, error) {
	own := map[string]*types.Package{}
	for _, module := range modules {
		listed, err := listPublic(module, system)
		if err != nil {
			return nil, err
		}
		checked := map[string]*types.Package{}
		for _, p := range listed {
			pkg, err := l.typeCheck(p, checked)
			if err != nil {
				return nil, err
			}
			checked[p.ImportPath] = pkg
			if p.Module.Main {
				own[p.ImportPath] = pkg
			}
		}
	}
	return own, nil
}

// typeCheck reads a package whose imports are in checked.
func (l *loader) typeCheck(p listedPackage, checked map[string]*types.Package) (*types.Package, error) {
	if p.ImportPath == "unsafe" {
		return types.Unsafe, nil
	}
	var files []*ast.File
	for _, name := range p.GoFiles {
		path := filepath.Join(p.Dir, name)
		if l.parsed[path] == nil {
			file, err := parser.ParseFile(l.positions, path, nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			l.parsed[path] = file
		}
		files = append(files, l.parsed[path])
	}
	config := types.Config{
		Importer:         importer{checked, p.ImportMap},
		Sizes:            types.SizesFor("gc", architecture),
		IgnoreFuncBodies: true,
	}
	return config.Check(p.ImportPath, l.positions, files, nil)
}

type importer struct {
	checked  map[string]*types.Package
	vendored map[string]string
}

func (i importer) Import(path string) (*types.Package, error) {
	return i.checked[cmp.Or(i.vendored[path], path)], nil
}

// listPublic returns the public packages of a module and their dependencies, each after its imports.
func listPublic(module, system string) ([]listedPackage, error) {
	all, err := goList(module, system, "-e", "-find", "./...") // an exercise may not compile
	if err != nil {
		return nil, err
	}
	var public []string
	for _, p := range all {
		if isPublic(p.ImportPath, p.Name) {
			public = append(public, p.ImportPath)
		}
	}
	if len(public) == 0 {
		return nil, nil
	}
	return goList(module, system, append([]string{"-deps"}, public...)...)
}

func goList(module, system string, args ...string) ([]listedPackage, error) {
	list := exec.Command("go", "list", "-json=ImportPath,Name,Dir,GoFiles,ImportMap,Module")
	list.Args = append(list.Args, args...)
	list.Dir = module
	list.Env = append(list.Environ(), "GOOS="+system, "GOARCH="+architecture, "CGO_ENABLED=0", "GOWORK=off")
	list.Stderr = os.Stderr
	output, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list in %s: %w", module, err)
	}
	var packages []listedPackage
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var p listedPackage
		if err := decoder.Decode(&p); err != nil {
			return nil, err
		}
		packages = append(packages, p)
	}
	return packages, nil
}

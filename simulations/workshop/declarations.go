package workshop

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
)

// source is the parsed package of an exercise.
type source struct {
	positions *token.FileSet
	files     []*ast.File
}

// parse returns the Go files that the compiler would read, in the order of their names. It returns false after a syntax
// error, which the compiler explains.
func parse(files userlock.Files) (s source, valid bool) {
	compiler := build.Default
	compiler.OpenFile = func(name string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(files[name])), nil }
	s.positions = token.NewFileSet()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if filepath.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			continue
		}
		if compiled, err := compiler.MatchFile("", name); err == nil && !compiled {
			continue
		}
		file, err := parser.ParseFile(s.positions, name, files[name], parser.SkipObjectResolution)
		if err != nil {
			return source{}, false
		}
		s.files = append(s.files, file)
	}
	return s, true
}

// declaration is a name at the top level of a package. That of a method includes its type: "Lock.Unlock".
type declaration struct {
	name string
	at   token.Position
}

func (d declaration) line() string { return fmt.Sprintf("%s:%d", d.at.Filename, d.at.Line) }

// declarations returns the names that must be unique in the package.
func (s source) declarations() (all []declaration) {
	add := func(prefix string, names ...*ast.Ident) {
		for _, name := range names {
			if name.Name != "_" && prefix+name.Name != "init" {
				all = append(all, declaration{prefix + name.Name, s.positions.Position(name.Pos())})
			}
		}
	}
	for _, file := range s.files {
		for _, decl := range file.Decls {
			switch decl := decl.(type) {
			case *ast.FuncDecl:
				add(receiverPrefix(decl), decl.Name)
			case *ast.GenDecl:
				for _, spec := range decl.Specs {
					add("", namesIn(spec)...)
				}
			}
		}
	}
	return all
}

// receiverPrefix returns "Lock." for a method of Lock or *Lock, and "" for a function.
func receiverPrefix(function *ast.FuncDecl) string {
	if function.Recv.NumFields() == 0 {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(function.Recv.List[0].Type), "*") + "."
}

func namesIn(spec ast.Spec) []*ast.Ident {
	switch spec := spec.(type) {
	case *ast.TypeSpec:
		return []*ast.Ident{spec.Name}
	case *ast.ValueSpec:
		return spec.Names
	}
	return nil
}

// clash explains the first name that is declared twice, in one sentence. It returns "" if there is none.
func (e Exercise) clash(s source) string {
	seen := map[string]declaration{}
	for _, second := range s.declarations() {
		first, twice := seen[second.name]
		seen[second.name] = second
		if !twice {
			continue
		}
		if slices.Contains(e.Given, second.at.Filename) {
			first, second = second, first
		}
		at := e.Folder + "/" + second.line()
		switch {
		case first.at.Filename == second.at.Filename:
			return i18n.Sprintf("%s declares %s again, after line %d: remove or rename one of the two.", at, second.name, first.at.Line)
		case slices.Contains(e.Given, first.at.Filename):
			return i18n.Sprintf("%s declares %s, which the given file %s already has: remove or rename yours.", at, second.name, first.at.Filename)
		}
		return i18n.Sprintf("%s declares %s, and so does %s: all Go files of the folder are one package, so keep only one of the two.",
			at, second.name, first.line())
	}
	return ""
}

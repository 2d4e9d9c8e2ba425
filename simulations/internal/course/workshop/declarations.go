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

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
)

// source is the parsed package of an exercise.
type source struct {
	positions *token.FileSet
	files     []*ast.File
}

// parse returns the Go files that the compiler would read, in the order of their names. It returns false after a syntax
// error, which the compiler explains.
func parse(files findings.Files) (s source, valid bool) {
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

// declaredName is a name at the top level of a package. That of a method includes its type: "Lock.Unlock".
type declaredName struct {
	name string
	at   token.Position
}

func (d declaredName) line() string { return fmt.Sprintf("%s:%d", d.at.Filename, d.at.Line) }

// uniqueNames returns the names that must be unique in the package.
func (s source) uniqueNames() (all []declaredName) {
	for _, file := range s.files {
		for _, d := range sourcecode.DeclarationsOf(s.positions, file) {
			for _, identifier := range d.Names {
				name := strings.TrimPrefix(d.Receiver+"."+identifier.Name, ".")
				if identifier.Name != "_" && name != "init" {
					all = append(all, declaredName{name, s.positions.Position(identifier.Pos())})
				}
			}
		}
	}
	return all
}

// clash explains the first name that is declared twice, in one sentence. It returns "" if there is none.
func (e Exercise) clash(s source) string {
	seen := map[string]declaredName{}
	for _, second := range s.uniqueNames() {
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
			return i18n.Sprintf("%s declares %s, which line %d already declares. Remove or rename one of the two.", at, second.name, first.at.Line)
		case slices.Contains(e.Given, first.at.Filename):
			return i18n.Sprintf("%s declares %s, which the provided file %s already declares. Remove or rename yours.", at, second.name, first.at.Filename)
		}
		return i18n.Sprintf("%s declares %s, and so does %s. All Go files in the folder form one package, so keep only one of the two.",
			at, second.name, first.line())
	}
	return ""
}

// method is one that a task asks for.
type method struct {
	name      string
	signature string // as the reader types it
	shape     string // as shapeOf returns it
}

var (
	lockMethod    = method{"Lock", "(ctx context.Context, ttl time.Duration) error", "[context.Context time.Duration] [error]"}
	contextMethod = method{"Context", "() context.Context", "[] [context.Context]"}
)

// missingMethod returns the reason and the next step for the first method that the lock lacks, or has with another
// signature. Both are "" if there is none, or if New does not return a type of this package.
func (s source) missingMethod(wanted []method) (reason, advice string) {
	if len(wanted) == 0 {
		return "", ""
	}
	pkg := s.resolve()
	lock := lockType(pkg)
	if lock == nil {
		return "", ""
	}
	methods := types.NewMethodSet(types.NewPointer(lock))
	for _, m := range wanted {
		declaration := fmt.Sprintf("\n\n`func (l *%s) %s%s`", lock.Obj().Name(), m.name, m.signature)
		found := methods.Lookup(pkg, m.name)
		if found == nil {
			return i18n.Sprintf("the lock has no method %s", m.name), i18n.Text("The next step is to add this method:") + declaration
		}
		locksACopy := m == lockMethod && worksOnCopy(found, methods.Lookup(pkg, "TryLock"))
		if shapeOf(found) != m.shape || locksACopy {
			at := s.positions.Position(found.Obj().Pos())
			return i18n.Sprintf("the method %s has the wrong signature", m.name),
				i18n.Sprintf("The next step is to give the method in %s, line %d, exactly this signature:", at.Filename, at.Line) + declaration
		}
	}
	return "", ""
}

// resolve returns the declarations with their types, so that aliases and embedded types count as they do for the
// compiler. It reads no other package, and knows only the two imported types that the signatures need.
func (s source) resolve() *types.Package {
	pkg, imports := types.NewPackage("exercise", ""), knownImports{}
	for path, name := range map[string]string{"context": "Context", "time": "Duration"} {
		imported := types.NewPackage(path, path)
		declared := types.NewTypeName(token.NoPos, imported, name, nil)
		types.NewNamed(declared, types.NewStruct(nil, nil), nil)
		imported.Scope().Insert(declared)
		imported.MarkComplete()
		imports[path] = imported
		pkg.Scope().Insert(types.NewPkgName(token.NoPos, pkg, path, imported)) // a forgotten import is no wrong signature
	}
	config := &types.Config{Importer: imports, IgnoreFuncBodies: true, Error: func(error) {}}
	_ = types.NewChecker(config, s.positions, pkg, nil).Files(s.files) // the compiler reports the real errors
	return pkg
}

type knownImports map[string]*types.Package

func (k knownImports) Import(path string) (*types.Package, error) {
	if k[path] == nil {
		return nil, fmt.Errorf("package %s is not needed", path)
	}
	return k[path], nil
}

// lockType returns the type that New returns, without its pointer. It is nil if that is unknown, or an interface.
func lockType(pkg *types.Package) *types.Named {
	constructor, ok := pkg.Scope().Lookup("New").(*types.Func)
	if !ok || constructor.Signature().Results().Len() == 0 {
		return nil
	}
	result := types.Unalias(constructor.Signature().Results().At(0).Type())
	if pointer, ok := result.(*types.Pointer); ok {
		result = types.Unalias(pointer.Elem())
	}
	named, ok := result.(*types.Named)
	if !ok || types.IsInterface(named) {
		return nil
	}
	return named
}

// shapeOf returns the types of the parameters and of the results of a method.
func shapeOf(m *types.Selection) string {
	typesOf := func(list *types.Tuple) (all []types.Type) {
		for v := range list.Variables() {
			all = append(all, types.Unalias(v.Type()))
		}
		return all
	}
	signature := m.Type().(*types.Signature)
	return fmt.Sprint(typesOf(signature.Params()), typesOf(signature.Results()))
}

// worksOnCopy reports whether a method has a value receiver, although TryLock of the same type needs a pointer. That
// compiles, but the method does not change the lock.
func worksOnCopy(m, tryLock *types.Selection) bool {
	receiver := func(m *types.Selection) types.Type { return m.Obj().(*types.Func).Signature().Recv().Type() }
	return tryLock != nil && types.Identical(types.NewPointer(receiver(m)), receiver(tryLock))
}

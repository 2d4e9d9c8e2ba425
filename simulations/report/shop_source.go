package report

import (
	"go/ast"
	"os"
	"path/filepath"
	"strings"

	"redislocklab/simulations/internal/shopcheck"
)

// shopFunction is a handler, or a function or script of the shop that it calls.
type shopFunction struct {
	Function
	Calls map[int]string // by line: the name that it calls. A trace has only the innermost line of each step.
}

// handlerSource returns a handler, and then everything that it calls in its package; nil without the source code.
func handlerSource(h shopcheck.Handler) (functions []shopFunction) {
	file, handler, _ := strings.Cut(h.Source, ":")
	remaining := declarationsByName(filepath.Join(labFolder(), filepath.Dir(file)))
	var add func(name string) bool
	add = func(name string) bool {
		d, found := remaining[name]
		if !found {
			return false
		}
		delete(remaining, name)
		calls := map[int]string{}
		functions = append(functions, shopFunction{d.Function, calls})
		for node := range ast.Preorder(d.syntax) {
			if callee := calledName(node); add(callee) {
				calls[d.lineOf(node.Pos())] = callee
			}
		}
		return true
	}
	add(handler)
	return functions
}

// declarationsByName returns the functions and the values of the package in a folder, without methods.
func declarationsByName(folder string) map[string]declaration {
	named := map[string]declaration{}
	files, _ := os.ReadDir(folder) // without the folder, the page shows only the steps
	for _, file := range files {
		if filepath.Ext(file.Name()) != ".go" || strings.HasSuffix(file.Name(), "_test.go") {
			continue
		}
		for _, d := range readDeclarations(filepath.Join(folder, file.Name())) {
			switch syntax := d.syntax.(type) {
			case *ast.FuncDecl:
				if syntax.Recv == nil {
					named[d.Name] = d
				}
			case *ast.GenDecl:
				for _, spec := range syntax.Specs {
					if value, ok := spec.(*ast.ValueSpec); ok {
						named[value.Names[0].Name] = d
					}
				}
			}
		}
	}
	return named
}

// calledName returns "Sell" for Sell(…), "decrement" for decrement.Run(…), and "" for other nodes.
func calledName(node ast.Node) string {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return ""
	}
	callee := call.Fun
	if method, ok := callee.(*ast.SelectorExpr); ok {
		callee = method.X
	}
	if name, ok := callee.(*ast.Ident); ok {
		return name.Name
	}
	return ""
}

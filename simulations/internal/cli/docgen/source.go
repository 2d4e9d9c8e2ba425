package docgen

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/markdown"
)

// code shows a script, or a function with its comments ("lock.go:wait"), exactly as written. The sources keep the
// lines of what a lesson shows short enough for a terminal.
func (g *Generator) code(args []string) (string, error) {
	file, function, _ := strings.Cut(args[0], ":")
	source, err := readText(filepath.Join(g.Root, filepath.FromSlash(file)))
	if err != nil {
		return "", err
	}
	if function == "" {
		return markdown.Fence(strings.TrimPrefix(filepath.Ext(file), "."), strings.TrimRight(source, "\n")+"\n"), nil
	}
	code, err := sourcecode.DeclarationText(file, source, function)
	return markdown.Fence("go", code+"\n"), err
}

// diff shows the changes of a function between two files or folders.
func (g *Generator) diff(args []string) (string, error) {
	diff, err := sourcecode.DiffFunction(filepath.Join(g.Root, args[0]), filepath.Join(g.Root, args[1]), args[2], nil)
	if err != nil {
		return "", err
	}
	if diff == "" {
		return "", fmt.Errorf("%s is the same in %s and %s", args[2], args[0], args[1])
	}
	return markdown.Diff(diff), nil
}

// testedSQL is the module whose tests run its statements on PostgreSQL.
const testedSQL = "simulations/shop/postgres/"

// sql shows statements of that module, by the names of their constants.
func (g *Generator) sql(names []string) (string, error) {
	var text strings.Builder
	for _, name := range names {
		statement, err := stringConstant(filepath.Join(g.Root, testedSQL, "statements.go"), name)
		if err != nil {
			return "", err
		}
		text.WriteString(statement + ";\n")
	}
	return markdown.Fence("sql", text.String()), nil
}

// stringConstant returns the value of a constant that a Go file declares with a string literal.
func stringConstant(file, name string) (string, error) {
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
	if err != nil {
		return "", err
	}
	for node := range ast.Preorder(parsed) {
		spec, ok := node.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 || spec.Names[0].Name != name {
			continue
		}
		if literal, ok := spec.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
			return strconv.Unquote(literal.Value)
		}
	}
	return "", fmt.Errorf("%s has no string constant %s", file, name)
}

package docgen

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"

	"redislocklab/simulations/excerpt"
	"redislocklab/simulations/markdown"
)

// code shows a file without comments, or a function in it ("lock.go:wait"), or only the lines of it that
// contain the given texts.
func (g *Generator) code(args []string) (string, error) {
	place := args[0]
	code, err := excerpt.Source(g.Root, place)
	if err != nil {
		return "", err
	}
	code, missing := excerpt.Select(code, texts(args[1:]))
	if len(missing) > 0 {
		return "", fmt.Errorf("no line of %s has %q", place, missing)
	}
	file, _, _ := strings.Cut(place, ":")
	return markdown.FoldCode(markdown.Fence(strings.TrimPrefix(filepath.Ext(file), "."), strings.Join(code, ""))), nil
}

// diff shows the changes of a function between two files or folders, or only the lines with the given texts.
func (g *Generator) diff(args []string) (string, error) {
	diff, err := excerpt.DiffFunction(filepath.Join(g.Root, args[0]), filepath.Join(g.Root, args[1]), args[2], texts(args[3:]))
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

// texts splits the last arguments of a block at each slash: "/ for { / select".
func texts(words []string) []string {
	if len(words) == 0 {
		return nil
	}
	return strings.Split(strings.TrimPrefix(strings.Join(words, " "), "/ "), " / ")
}

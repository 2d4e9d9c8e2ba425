package docgen

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"

	"redislocklab/simulations/markdown"
)

// function shows a function to copy: args are its file and its name. Unlike code, it keeps the comments in the
// function, and folds no line.
func (g *Generator) function(args []string) (string, error) {
	source, err := os.ReadFile(filepath.Join(g.Root, filepath.FromSlash(args[0])))
	if err != nil {
		return "", err
	}
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, args[0], source, parser.SkipObjectResolution)
	if err != nil {
		return "", err
	}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Name.Name == args[1] {
			code := string(source[set.Position(f.Pos()).Offset:set.Position(f.End()).Offset])
			return markdown.Fence("go", strings.ReplaceAll(code, "\r\n", "\n")+"\n"), nil
		}
	}
	return "", fmt.Errorf("%s has no function %s", args[0], args[1])
}

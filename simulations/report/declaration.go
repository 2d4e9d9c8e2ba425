package report

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// declaration is a declaration at the top level of a Go file.
type declaration struct {
	Function
	syntax    ast.Decl
	positions *token.FileSet
}

// readDeclarations returns the declarations of a file; nil if it cannot be read or parsed.
func readDeclarations(path string) (declarations []declaration) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil
	}
	positions := token.NewFileSet()
	parsed, err := parser.ParseFile(positions, path, text, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	lines := strings.Split(strings.ReplaceAll(string(text), "\r\n", "\n"), "\n")
	for _, syntax := range parsed.Decls {
		d := declaration{Function{File: filepath.Base(path)}, syntax, positions}
		if function, ok := syntax.(*ast.FuncDecl); ok {
			d.Name = function.Name.Name
		}
		for n := d.lineOf(syntax.Pos()); n <= d.lineOf(syntax.End()); n++ {
			code := strings.ReplaceAll(strings.ToValidUTF8(lines[n-1], "?"), "\t", "  ")
			d.Lines = append(d.Lines, Line{Number: n, Code: code})
		}
		declarations = append(declarations, d)
	}
	return declarations
}

func (d declaration) lineOf(position token.Pos) int {
	return d.positions.PositionFor(position, false).Line
}

// withNotes returns a copy of the function with the notes of each line.
func (f Function) withNotes(notes map[int][]Note) Function {
	f.Lines = slices.Clone(f.Lines)
	for i, line := range f.Lines {
		f.Lines[i].Sent = notes[line.Number]
	}
	return f
}

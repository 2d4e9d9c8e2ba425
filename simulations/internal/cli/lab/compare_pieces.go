package lab

import (
	"bytes"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"slices"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/sourcecode"
)

// piece is what make compare shows as a whole: a declaration, or a Lua script in a file of its own.
type piece struct {
	name  string // of a script, that of its file
	file  string
	line  int      // at which it begins
	lines []string // without comments; a script begins with its name
	entry bool     // it is an exported function or method

	defines, uses []string // identifiers
	embeds        []string // patterns
}

// ownPieces returns the pieces of a package, in the order of its files. It leaves out input.go, which all locks share, and
// the calls of its explain, which no exercise needs.
func ownPieces(files findings.Files) (all []piece, err error) {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if name == "input.go" {
			continue
		}
		text := bytes.ReplaceAll(files[name], []byte("explain(err)"), []byte("err"))
		if filepath.Ext(name) == ".lua" {
			script, _ := sourcecode.WithoutComments(name, text) // only Go code can be invalid
			lines := append([]string{"-- " + name + "\n"}, sourcecode.Lines(bytes.TrimSpace(script))...)
			all = append(all, piece{name: name, file: name, line: 1, lines: lines})
			continue
		}
		declared, err := sourcecode.ReadDeclarations(name, text, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		for _, d := range declared {
			p, err := pieceOf(d)
			if err != nil {
				return nil, err
			}
			all = append(all, p)
		}
	}
	return all, nil
}

func pieceOf(d sourcecode.Declaration) (piece, error) {
	at := d.Positions.Position(d.Syntax.Pos())
	p := piece{name: d.Name(), file: at.Filename, line: at.Line, entry: d.Kind == token.FUNC && token.IsExported(d.Name())}
	for _, name := range d.Names {
		p.defines = append(p.defines, name.Name)
	}
	for node := range ast.Preorder(d.Syntax) {
		switch node := node.(type) {
		case *ast.Ident:
			p.uses = append(p.uses, node.Name)
		case *ast.Comment:
			p.embeds = append(p.embeds, sourcecode.EmbedPatterns(node.Text)...)
		}
	}
	const clause = "package p\n\n"
	source := bytes.NewBufferString(clause)
	if err := format.Node(source, d.Positions, d.Syntax); err != nil {
		return p, err
	}
	code, err := sourcecode.WithoutComments(p.file, source.Bytes())
	p.lines = slices.DeleteFunc(sourcecode.Lines(bytes.TrimPrefix(code, []byte(clause))), func(line string) bool { return line == "\n" })
	return p, err
}

// reachedFrom returns the entries with these names, and the unexported declarations and scripts that they use, directly or
// not. It goes by names alone, so it also works for code that does not compile.
func reachedFrom(all []piece, entries ...string) (reached []piece) {
	rest := slices.Clone(all)
	take := func(wanted func(piece) bool) {
		for _, p := range rest {
			if wanted(p) {
				reached = append(reached, p)
			}
		}
		rest = slices.DeleteFunc(rest, wanted)
	}
	take(func(p piece) bool { return p.entry && slices.Contains(entries, p.name) })
	for i := 0; i < len(reached); i++ {
		for _, name := range reached[i].uses {
			take(func(p piece) bool { return !token.IsExported(name) && slices.Contains(p.defines, name) })
		}
		take(func(p piece) bool { return p.name == p.file && sourcecode.IsEmbedded(reached[i].embeds, p.file) })
	}
	return reached
}

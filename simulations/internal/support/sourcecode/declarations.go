package sourcecode

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Declaration is a function, a method, or a group of types, variables or constants.
type Declaration struct {
	Kind     token.Token       // FUNC, TYPE, VAR or CONST
	Names    []*ast.Ident      // all that it declares: at least one
	Receiver string            // "Lock" for a method of Lock or *Lock, and "" for all others
	Doc      *ast.CommentGroup // nil if it has none, or if comments were not read

	Syntax    ast.Decl
	Positions *token.FileSet
}

// Name returns the first name. That of a method is without its receiver.
func (d Declaration) Name() string { return d.Names[0].Name }

// ReadDeclarations returns the declarations of a file, in their order and without imports. Its arguments are those of parser.ParseFile:
// if source is nil, it reads the file, and with mode 0, it leaves out the comments.
func ReadDeclarations(path string, source any, mode parser.Mode) ([]Declaration, error) {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, path, source, mode|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	return DeclarationsOf(positions, file), nil
}

// DeclarationText returns the text of a function, or of a variable such as a script, and of its doc comment.
func DeclarationText(file, source, name string) (string, error) {
	declared, err := ReadDeclarations(file, source, parser.ParseComments)
	if err != nil {
		return "", err
	}
	for _, d := range declared {
		if isCode := d.Kind == token.FUNC || d.Kind == token.VAR; !isCode || d.Name() != name {
			continue
		}
		start := d.Syntax.Pos()
		if d.Doc != nil {
			start = d.Doc.Pos()
		}
		return source[d.Positions.Position(start).Offset:d.Positions.Position(d.Syntax.End()).Offset], nil
	}
	return "", fmt.Errorf("%s has no function %s", file, name)
}

// DeclarationsOf is like ReadDeclarations, for a file that is already parsed.
func DeclarationsOf(positions *token.FileSet, file *ast.File) (all []Declaration) {
	for _, syntax := range file.Decls {
		d := Declaration{Syntax: syntax, Positions: positions}
		switch syntax := syntax.(type) {
		case *ast.FuncDecl:
			d.Kind, d.Names, d.Doc = token.FUNC, []*ast.Ident{syntax.Name}, syntax.Doc
			if syntax.Recv.NumFields() > 0 {
				d.Receiver = strings.TrimPrefix(types.ExprString(syntax.Recv.List[0].Type), "*")
			}
		case *ast.GenDecl:
			d.Kind, d.Names, d.Doc = syntax.Tok, namesIn(syntax), syntax.Doc
		}
		if len(d.Names) > 0 {
			all = append(all, d)
		}
	}
	return all
}

func namesIn(group *ast.GenDecl) (names []*ast.Ident) {
	for _, spec := range group.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name)
		case *ast.ValueSpec:
			names = append(names, spec.Names...)
		}
	}
	return names
}

var (
	embedDirective = regexp.MustCompile(`(?m)^[ \t]*//go:embed[ \t](.*)`)
	embedArgument  = regexp.MustCompile("\"[^\"]*\"|`[^`]*`|\\S+")
)

// EmbedPatterns returns the patterns of all go:embed directives in Go code, without quotes and the prefix "all:".
func EmbedPatterns(code string) (patterns []string) {
	for _, directive := range embedDirective.FindAllStringSubmatch(code, -1) {
		for _, argument := range embedArgument.FindAllString(directive[1], -1) {
			patterns = append(patterns, strings.TrimPrefix(strings.Trim(argument, "\"`"), "all:"))
		}
	}
	return patterns
}

// IsEmbedded reports whether one of the patterns includes a file in the folder of the package.
func IsEmbedded(patterns []string, file string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := path.Match(pattern, file) // an invalid pattern matches nothing
		return matches
	})
}

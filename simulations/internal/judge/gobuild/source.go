package gobuild

import (
	"cmp"
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// source is the text of a file with edits. The edits add no lines.
type source struct {
	original string
	set      *token.FileSet
	edits    []edit
}

// edit replaces the text between two offsets.
type edit struct {
	from, to int
	text     string
}

func (s *source) offset(at token.Pos) int { return s.set.PositionFor(at, false).Offset }

func (s *source) line(n ast.Node) int { return s.set.PositionFor(n.Pos(), false).Line }

func (s *source) insert(at token.Pos, text string) {
	s.edits = append(s.edits, edit{s.offset(at), s.offset(at), text})
}

func (s *source) replace(n ast.Node, text string) {
	s.edits = append(s.edits, edit{s.offset(n.Pos()), s.offset(n.End()), text})
}

func (s *source) replaceBetween(from, to token.Pos, text string) {
	s.edits = append(s.edits, edit{s.offset(from), s.offset(to), text})
}

// wrap makes an expression the argument of a function. It keeps the edits in the expression.
func (s *source) wrap(x ast.Expr, function string) {
	s.insert(x.Pos(), function+"(")
	s.insert(x.End(), ")")
}

// unedited returns the original text of a node.
func (s *source) unedited(n ast.Node) string { return s.original[s.offset(n.Pos()):s.offset(n.End())] }

// edited returns the text of a node with the edits in it; nil: of the whole file.
func (s *source) edited(n ast.Node) string {
	from, to := 0, len(s.original)
	if n != nil {
		from, to = s.offset(n.Pos()), s.offset(n.End())
	}
	slices.SortStableFunc(s.edits, func(a, b edit) int { return cmp.Compare(a.from, b.from) })
	var text strings.Builder
	for _, e := range s.edits {
		if e.from >= from && e.to <= to {
			text.WriteString(s.original[from:e.from] + e.text)
			from = e.to
		}
	}
	return text.String() + s.original[from:to]
}

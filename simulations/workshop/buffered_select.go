package workshop

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/userlock"
)

// bufferedSelect explains a lock that was left behind because a select sent a result that Lock no longer waits for. It
// returns "" after any other failure, and if the code has no such select.
func bufferedSelect(files userlock.Files, f userlock.Finding) string {
	if !isLeftBehind(f) {
		return ""
	}
	code, _ := parse(files) // they have been compiled
	channels := channelsOf(code)
	for _, file := range code.files {
		for n := range ast.Preorder(file) {
			if choice, ok := n.(*ast.SelectStmt); ok && channels.maySkipCleanup(choice) {
				at := code.positions.Position(choice.Pos())
				return i18n.Sprintf("Look at the select at %s:%d. A send on a buffered channel with room is always ready, "+
					"and select picks among ready cases at random. So it can skip the release although Lock has returned. "+
					"Make the channel unbuffered.", at.Filename, at.Line)
			}
		}
	}
	return ""
}

func isLeftBehind(f userlock.Finding) bool {
	notReleased := func(e trace.Event) bool { return e.Conflict.Kind == trace.NotReleased }
	return f.Cause == cause.LeftBehind || f.Run != nil && slices.ContainsFunc(f.Run.Trace, notReleased)
}

// channels knows which variables, fields and parameters of a package get a buffered channel.
type channels struct {
	info     *types.Info
	buffered map[types.Object]bool
}

func channelsOf(code source) channels {
	info := &types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}, Types: map[ast.Expr]types.TypeAndValue{}}
	// Without the imported packages, the type checker reports errors, but it still resolves the package's own names.
	checker := types.Config{Error: func(error) {}}
	_, _ = checker.Check("exercise", code.positions, code.files, info)

	c := channels{info, map[types.Object]bool{}}
	for _, file := range code.files {
		for n := range ast.Preorder(file) {
			c.follow(n)
		}
	}
	return c
}

// follow records where a declaration, an assignment or a call puts a buffered channel.
func (c channels) follow(n ast.Node) {
	assign := func(target types.Object, value ast.Expr) {
		if target != nil && c.isBuffered(value) {
			c.buffered[target] = true
		}
	}
	switch n := n.(type) {
	case *ast.ValueSpec:
		for i, value := range n.Values {
			assign(c.variable(n.Names[i]), value)
		}
	case *ast.AssignStmt:
		for i, value := range n.Rhs {
			assign(c.variable(n.Lhs[i]), value)
		}
	case *ast.KeyValueExpr:
		assign(c.variable(n.Key), n.Value)
	case *ast.CallExpr:
		if function, ok := c.info.TypeOf(n.Fun).(*types.Signature); ok {
			for i := range min(len(n.Args), function.Params().Len()) {
				assign(function.Params().At(i), n.Args[i])
			}
		}
	}
}

// variable returns the variable or field that an expression names, or nil.
func (c channels) variable(e ast.Expr) types.Object {
	switch e := e.(type) {
	case *ast.Ident:
		return c.info.ObjectOf(e)
	case *ast.SelectorExpr:
		return c.info.ObjectOf(e.Sel)
	}
	return nil
}

func (c channels) isBuffered(e ast.Expr) bool {
	if call, ok := e.(*ast.CallExpr); ok && types.ExprString(call.Fun) == "make" && len(call.Args) == 2 {
		size := c.info.Types[call.Args[1]].Value
		return size == nil || constant.Sign(size) > 0
	}
	return c.buffered[c.variable(e)]
}

// maySkipCleanup reports whether a select chooses between a send on a buffered channel and a receive that leads to more
// work. That excludes a channel that is used as a mutex, because there the receiving case returns at once.
func (c channels) maySkipCleanup(choice *ast.SelectStmt) bool {
	var sending, receiving *ast.CommClause
	for _, statement := range choice.Body.List {
		clause := statement.(*ast.CommClause)
		switch comm := clause.Comm.(type) {
		case *ast.SendStmt:
			if c.isBuffered(comm.Chan) {
				sending = clause
			}
		case *ast.ExprStmt:
			if !returnsAtOnce(clause) {
				receiving = clause
			}
		}
	}
	// If the sending case returns, the cleanup may also follow the select.
	return sending != nil && receiving != nil && (len(receiving.Body) > 0 || returnsAtOnce(sending))
}

func returnsAtOnce(clause *ast.CommClause) bool {
	if len(clause.Body) == 0 {
		return false
	}
	_, returns := clause.Body[0].(*ast.ReturnStmt)
	return returns
}

package gobuild

import (
	"go/ast"
	"go/types"
	"slices"
)

// goroutineStarters call their last argument in a new goroutine.
var goroutineStarters = []string{"time.AfterFunc", "context.AfterFunc", "(*sync.WaitGroup).Go"}

// explainPanics lets the judge catch a panic in a goroutine of the lock, and find its line in a deferred call.
func (c *rebuiltPackage) explainPanics(source *source, file *ast.File) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			c.guard(source, n.Call.Fun)
		case *ast.CallExpr:
			if f := c.functionIn(n.Fun); f != nil && slices.Contains(goroutineStarters, f.FullName()) {
				c.guard(source, n.Args[len(n.Args)-1])
			}
		case *ast.DeferStmt:
			if source.line(n) == source.set.PositionFor(n.End(), false).Line { // the edits must keep the lines
				c.giveOwnFrame(source, n)
			}
		}
		return true
	})
}

// guard wraps a function with which a goroutine begins. A built-in or generic function is no value, and stays as it is.
func (c *rebuiltPackage) guard(source *source, function ast.Expr) {
	if f := c.functionIn(function); f != nil && f.Signature().TypeParams().Len() > 0 {
		return
	}
	if _, isFunction := c.info.TypeOf(function).Underlying().(*types.Signature); isFunction && !c.info.Types[function].IsBuiltin() {
		source.wrap(function, "judged_.Guard")
	}
}

// giveOwnFrame moves a deferred call into a function literal. Otherwise a stack has no frame for it, and names the line
// at which the surrounding function returns. That would disable a recover in the call, so it is done only for close,
// a context.CancelFunc, and the methods of package sync.
func (c *rebuiltPackage) giveOwnFrame(source *source, statement *ast.DeferStmt) {
	call := statement.Call
	name, _ := call.Fun.(*ast.Ident)
	f := c.functionIn(call.Fun)
	var operand ast.Expr // is evaluated at once, as by defer
	var deferred string
	switch {
	case name != nil && c.info.Uses[name] == types.Universe.Lookup("close"):
		operand, deferred = call.Args[0], "close(deferred_)"
	case len(call.Args) == 0 && f != nil && f.Pkg() != nil && f.Pkg().Path() == "sync",
		types.TypeString(c.info.TypeOf(call.Fun), nil) == "context.CancelFunc":
		operand, deferred = call.Fun, "deferred_()"
	default:
		return
	}
	source.replaceBetween(statement.Pos(), operand.Pos(), "{ deferred_ := ")
	source.replaceBetween(operand.End(), statement.End(), "; defer func() { "+deferred+" }() }")
}

// functionIn returns the declared function or method that an expression names, also with type arguments; nil: it names none.
func (c *rebuiltPackage) functionIn(x ast.Expr) *types.Func {
	switch x := ast.Unparen(x).(type) {
	case *ast.IndexExpr:
		return c.functionIn(x.X)
	case *ast.IndexListExpr:
		return c.functionIn(x.X)
	case *ast.SelectorExpr:
		return c.functionIn(x.Sel)
	case *ast.Ident:
		f, _ := c.info.Uses[x].(*types.Func)
		return f
	}
	return nil
}

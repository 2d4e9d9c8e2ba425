package gobuild

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// findState finds the package variables that can change, or differ between two processes. Others, such as
// errors, scripts and names, are constant, and a package that has only those is built once.
func (p *packages) findState() {
	assigned := map[string]bool{} // in any package
	for _, c := range p.rebuilt {
		for _, file := range c.files {
			c.findAssigned(file, assigned)
		}
	}
	for _, c := range p.rebuilt { // imports come first, so their results are known
		c.findMutableVars(assigned)
		c.perProcess = c.hasMutableVars() || c.callsGetpid() ||
			slices.ContainsFunc(p.rebuilt, func(other *rebuiltPackage) bool { return other.perProcess && slices.Contains(c.Deps, other.ImportPath) })
	}
}

func (c *rebuiltPackage) findMutableVars(assigned map[string]bool) {
	c.mutableVars = map[*types.Var]bool{}
	embedded := c.embeddedVars()
	for _, name := range c.types.Scope().Names() {
		if v, ok := c.types.Scope().Lookup(name).(*types.Var); ok && !embedded[v] {
			c.mutableVars[v] = assigned[qualifiedName(v)] || !immutable(v.Type())
		}
	}
	for _, initializer := range c.info.InitOrder { // the value may depend on another mutable variable
		for _, v := range initializer.Lhs {
			if v.Name() != "_" && !embedded[v] {
				c.mutableVars[v] = c.mutableVars[v] || c.varies(initializer.Rhs)
			}
		}
	}
}

func (c *rebuiltPackage) hasMutableVars() bool {
	for _, mutable := range c.mutableVars {
		if mutable {
			return true
		}
	}
	return false
}

// keepsClient reports whether a variable of the package can refer to a Redis client, as a singleton does.
func (c *rebuiltPackage) keepsClient() bool {
	for v, mutable := range c.mutableVars {
		if mutable && hasClient(v.Type(), map[types.Type]bool{}) {
			return true
		}
	}
	return false
}

// hasClient reports whether a type is or contains a client, or an interface with its commands. visited ends cycles.
func hasClient(t types.Type, visited map[types.Type]bool) bool {
	if visited[t] || immutable(t) {
		return false
	}
	visited[t] = true
	if packageOf(t) == redisPackage {
		return true
	}
	switch t := t.Underlying().(type) {
	case *types.Interface:
		return strings.Contains(t.String(), client)
	case *types.Struct:
		return slices.ContainsFunc(slices.Collect(t.Fields()), func(f *types.Var) bool { return hasClient(f.Type(), visited) })
	case interface{ Elem() types.Type }:
		return hasClient(t.Elem(), visited)
	}
	return false
}

// getpid tells the processes of a machine apart.
const getpid = "os.Getpid"

func (c *rebuiltPackage) callsGetpid() bool {
	for _, used := range c.info.Uses {
		if f, ok := used.(*types.Func); ok && f.FullName() == getpid {
			return true
		}
	}
	return false
}

// qualifiedName returns "example.com/lock.count" for a package variable, and "" for others.
func qualifiedName(v *types.Var) string {
	if v.Pkg() == nil || v.Parent() != v.Pkg().Scope() {
		return ""
	}
	return v.Pkg().Path() + "." + v.Name()
}

// immutable reports whether values of this type can only be replaced, and not changed.
func immutable(t types.Type) bool {
	switch t.String() {
	case "error", "context.Context", "*regexp.Regexp", "*" + client + "Script":
		return true
	}
	switch t.Underlying().(type) {
	case *types.Basic, *types.Signature:
		withPointer := types.NewMethodSet(types.NewPointer(t)).Len() // a method with a pointer receiver may change the value
		return withPointer == types.NewMethodSet(t).Len()
	}
	return false
}

// findAssigned adds the package variables that a file assigns to, or takes the address of.
func (c *rebuiltPackage) findAssigned(file *ast.File, assigned map[string]bool) {
	add := func(target ast.Expr) {
		if selected, ok := target.(*ast.SelectorExpr); ok {
			target = selected.Sel
		}
		if name, ok := target.(*ast.Ident); ok {
			if v, ok := c.info.Uses[name].(*types.Var); ok {
				assigned[qualifiedName(v)] = true
			}
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				add(target)
			}
		case *ast.IncDecStmt:
			add(n.X)
		case *ast.RangeStmt:
			add(n.Key)
			add(n.Value)
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				add(n.X)
			}
		}
		return true
	})
	delete(assigned, "")
}

// varies reports whether an expression may have different values in different processes.
func (c *rebuiltPackage) varies(value ast.Node) (varies bool) {
	ast.Inspect(value, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.CallExpr:
			fun := c.info.Types[n.Fun]
			if literal, ok := n.Fun.(*ast.FuncLit); ok {
				varies = varies || c.varies(literal.Body)
			} else if !c.isLocal(n.Fun) {
				isDeterministic := fun.IsType() || fun.IsBuiltin() || slices.Contains(deterministic, c.functionName(n.Fun))
				varies = varies || !isDeterministic
			}
		case *ast.Ident:
			if v, ok := c.info.Uses[n].(*types.Var); ok {
				mutableElsewhere := v.Pkg() != c.types && !immutable(v.Type())
				varies = varies || c.mutableVars[v] || mutableElsewhere
			}
		}
		return !varies
	})
	return varies
}

// deterministic functions return the same value in each process.
var deterministic = []string{
	"errors.New", "fmt.Errorf", "fmt.Sprintf", "regexp.MustCompile", "strings.TrimSpace", client + "NewScript",
	"context.Background", "context.WithCancel", "context.WithCancelCause",
}

// isLocal reports whether a called function is a local variable.
func (c *rebuiltPackage) isLocal(fun ast.Expr) bool {
	name, ok := fun.(*ast.Ident)
	if !ok {
		return false
	}
	v, ok := c.info.Uses[name].(*types.Var)
	return ok && v.Parent() != c.types.Scope()
}

// functionName returns the full name of a function of another package, "errors.New", or "".
func (c *rebuiltPackage) functionName(fun ast.Expr) string {
	if selected, ok := fun.(*ast.SelectorExpr); ok {
		if f, ok := c.info.Uses[selected.Sel].(*types.Func); ok && f.Signature().Recv() == nil {
			return f.FullName()
		}
	}
	return ""
}

// embeddedVars returns the variables with a go:embed directive.
func (c *rebuiltPackage) embeddedVars() map[*types.Var]bool {
	found := map[*types.Var]bool{}
	for _, file := range c.files {
		for _, decl := range file.Decls {
			vars, ok := decl.(*ast.GenDecl)
			if !ok || vars.Tok != token.VAR {
				continue
			}
			for _, spec := range vars.Specs {
				v := spec.(*ast.ValueSpec)
				if hasEmbed(vars.Doc) || hasEmbed(v.Doc) {
					found[c.info.Defs[v.Names[0]].(*types.Var)] = true
				}
			}
		}
	}
	return found
}

func hasEmbed(comments *ast.CommentGroup) bool {
	return comments != nil && slices.ContainsFunc(comments.List, func(c *ast.Comment) bool { return strings.HasPrefix(c.Text, "//go:embed ") })
}

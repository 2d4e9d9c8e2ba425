package workshop

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
)

// missingUnlock names a function that locks a mutex and never unlocks it. If there is none, but staysLocked
// is known to be the case, it names all lines that lock a mutex. "" means that it found nothing.
func (e Exercise) missingUnlock(files userlock.Files, staysLocked bool) string {
	var missing, all []string
	for name, text := range files {
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, name, text, parser.SkipObjectResolution)
		if err != nil {
			continue // a script
		}
		for _, decl := range file.Decls {
			function, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			locked, unlocked := mutexCalls(function)
			for mutex, position := range locked {
				line := fmt.Sprintf("%s/%s:%d", e.Folder, name, set.Position(position).Line)
				all = append(all, line)
				if !unlocked[mutex] {
					missing = append(missing, i18n.Sprintf("%s, in %s: %s is locked here, and %s never unlocks it.", line, function.Name.Name, mutex, function.Name.Name))
				}
			}
		}
	}
	switch {
	case len(missing) > 0:
		return slices.Min(missing)
	case len(all) > 0 && staysLocked:
		slices.Sort(all)
		return i18n.Sprintf("Does every return path of the function unlock the mutex that is locked at %s? "+
			"And does no goroutine of an earlier call still hold it?", strings.Join(all, ", "))
	}
	return ""
}

// mutexCalls returns the fields and variables on which a function calls Lock or TryLock, with a position,
// and those on which it calls Unlock. It ignores calls with arguments, which are those of the exercise's lock.
func mutexCalls(function *ast.FuncDecl) (locked map[string]token.Pos, unlocked map[string]bool) {
	locked, unlocked = map[string]token.Pos{}, map[string]bool{}
	for n := range ast.Preorder(function) {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) > 0 {
			continue
		}
		if method, ok := call.Fun.(*ast.SelectorExpr); ok {
			switch mutex := types.ExprString(method.X); method.Sel.Name {
			case "Lock", "TryLock":
				locked[mutex] = method.Pos()
			case "Unlock":
				unlocked[mutex] = true
			}
		}
	}
	return locked, unlocked
}

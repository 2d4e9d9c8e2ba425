package gobuild

import (
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// dialFunctions create a client. A lock must use the client that it gets.
var dialFunctions = []string{
	client + "NewClient", client + "NewClusterClient", client + "NewFailoverClient", client + "NewFailoverClusterClient",
	client + "NewRing", client + "NewSentinelClient", client + "NewUniversalClient",
}

// otherDialFunction matches the functions with which other libraries create a client or a connection.
var otherDialFunction = regexp.MustCompile(`^(.*)\.(New\w*Client|NewRing|NewPool|NewCluster|Dial|DialContext|DialTimeout|DialURL\w*)$`)

func dialsOtherClient(function string) bool {
	parts := otherDialFunction.FindStringSubmatch(function)
	return parts != nil && otherClient(parts[1]) != ""
}

const client = redisPackage + "."

// exitFunctions end the process without a stack trace.
var exitFunctions = []string{"os.Exit", "log.Fatal", "log.Fatalf", "log.Fatalln"}

// timestampMethods turn a time into a number or a text with microseconds, or change its location.
var timestampMethods = strings.Fields("UnixNano UnixMicro Nanosecond Format AppendFormat String GoString MarshalBinary MarshalJSON MarshalText Local In")

// replaceCalls wraps functions that a simulated process must not call in functions of package intercept.
func (c *rebuiltPackage) replaceCalls(source *source, file *ast.File, process byte) {
	ast.Inspect(file, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			c.replaceTimestamps(source, call)
		}
		selector, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		if c.isTime(selector.X) {
			switch name := selector.Sel.Name; {
			case name == "UTC":
				source.insert(selector.Pos(), "judged_.UTC(")
				source.replaceBetween(selector.X.End(), selector.End(), ")")
			case slices.Contains(timestampMethods, name):
				source.wrap(selector.X, "judged_.Timestamp")
			}
		}
		switch name := c.functionName(selector); {
		case name == "time.Now":
			source.replace(n, fmt.Sprintf("judged_.Now(%s)", source.unedited(n)))
		case name == getpid:
			source.replace(n, fmt.Sprintf("judged_.Pid(%d, %s)", process-processes[0], source.unedited(n)))
		case slices.Contains(dialFunctions, name), !isPartOfClient(c.ImportPath) && dialsOtherClient(name):
			source.replace(n, fmt.Sprintf("judged_.Dial(%s)", source.unedited(n)))
		case slices.Contains(exitFunctions, name):
			source.replace(n, fmt.Sprintf("judged_.End(%q, %s)", name, source.unedited(n)))
		}
		return true
	})
}

// replaceTimestamps changes the arguments of a call that are times and can have any type: fmt.Sprint and the
// client make texts of them.
func (c *rebuiltPackage) replaceTimestamps(source *source, call *ast.CallExpr) {
	function, ok := c.info.TypeOf(call.Fun).(*types.Signature)
	if !ok {
		return
	}
	for i, arg := range call.Args {
		parameter := function.Params().At(min(i, function.Params().Len()-1)).Type()
		if list, ok := parameter.(*types.Slice); ok && function.Variadic() && i >= function.Params().Len()-1 {
			parameter = list.Elem()
		}
		if c.isTime(arg) && types.IsInterface(parameter) {
			source.wrap(arg, "judged_.Timestamp")
		}
	}
}

// isTime reports whether an expression is a value of type time.Time.
func (c *rebuiltPackage) isTime(x ast.Expr) bool {
	value := c.info.Types[x]
	return value.IsValue() && types.TypeString(value.Type, nil) == "time.Time"
}

// fixRandomDelays replaces each random number that becomes a time.Duration by the largest one possible, so that a
// lock that waits for random times does the same in every run. Other random numbers may be tokens, and stay random.
func (c *rebuiltPackage) fixRandomDelays(source *source, file *ast.File) {
	delays := map[types.Object]bool{} // variables that become a time.Duration
	ast.Inspect(file, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || !isDuration(c.info.TypeOf(call)) {
			return true
		}
		c.fixRandomNumbers(source, call)
		ast.Inspect(call, func(n ast.Node) bool {
			if name, ok := n.(*ast.Ident); ok {
				delays[c.info.Uses[name]] = true
			}
			return true
		})
		return false
	})
	ast.Inspect(file, func(n ast.Node) bool {
		if assignment, ok := n.(*ast.AssignStmt); ok && len(assignment.Lhs) == len(assignment.Rhs) {
			for i, left := range assignment.Lhs {
				if name, ok := left.(*ast.Ident); ok && delays[c.info.ObjectOf(name)] {
					c.fixRandomNumbers(source, assignment.Rhs[i])
				}
			}
		}
		return true
	})
}

// fixRandomNumbers wraps the functions of math/rand that an expression calls.
func (c *rebuiltPackage) fixRandomNumbers(source *source, expression ast.Expr) {
	ast.Inspect(expression, func(n ast.Node) bool {
		call, _ := n.(*ast.CallExpr)
		if call == nil {
			return true
		}
		selector, _ := call.Fun.(*ast.SelectorExpr)
		if selector == nil {
			return true
		}
		f, _ := c.info.Uses[selector.Sel].(*types.Func)
		if f == nil || f.Pkg() == nil || !strings.HasPrefix(f.Pkg().Path(), "math/rand") {
			return true
		}
		text := source.unedited(selector)
		switch signature := c.info.TypeOf(selector).(*types.Signature); {
		case f.Name() == "N":
			if isDuration(signature.Params().At(0).Type()) {
				source.replace(selector, fmt.Sprintf("judged_.Largest(%s[judged_.Duration])", text))
			}
		case strings.HasPrefix(f.Name(), "Float"):
			source.replace(selector, fmt.Sprintf("judged_.LargestFraction(%s)", text))
		case signature.Params().Len() == 1 && signature.Results().Len() == 1 && types.Identical(signature.Params().At(0).Type(), signature.Results().At(0).Type()):
			source.replace(selector, fmt.Sprintf("judged_.Largest(%s)", text))
		}
		return true
	})
}

func isDuration(t types.Type) bool { return t != nil && t.String() == "time.Duration" }

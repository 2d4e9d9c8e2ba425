package foreign

import (
	"fmt"
	"go/types"
	"path/filepath"
	"strings"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/shopcheck"
)

// handlerFunction as Lock.Constructor says that the package is a handler of the ticket shop, and not a lock.
const handlerFunction = "Buy"

// culprit returns what a Refusal calls the code.
func (l Lock) culprit() cause.Culprit {
	if l.Constructor == handlerFunction {
		return cause.Handler
	}
	return cause.Lock
}

// exerciseFunction returns the name of the function that the exercise in the folder asks for.
func (l Lock) exerciseFunction() string {
	for _, e := range shopcheck.Exercises() {
		if strings.HasSuffix(filepath.ToSlash(l.Folder), e.Folder()) { // the path may not begin with Root, if that is a link
			return e.Function()
		}
	}
	return handlerFunction
}

// handlerSource returns a test that passes the handler, as each process has it, to the judge. The judge checks its type,
// which depends on the exercise.
func (p *part) handlerSource() (imports, test string) {
	list, function := "", p.exerciseFunction()
	for _, process := range []byte(processes) {
		moreImports, begin := p.processSource(process)
		imports += moreImports
		name := p.lock.importName(process)
		if p.hasFunction(function) {
			list += fmt.Sprintf("\t\tfunc() any { %sreturn %s.%s },\n", begin, name, function)
		} else { // Go requires that an import is used
			list += fmt.Sprintf("\t\tfunc() any { %s_ = %s.JudgedBegin; return nil },\n", begin, name)
		}
	}
	return imports, strings.NewReplacer("NAME", p.testName(), "LIST", list).Replace(`
func NAME(t *testing.T) {
	userlock.JudgeHandler(t, []func() any{
LIST	})
}
`)
}

// hasFunction reports whether the package has a function with this name that can be used as a value.
func (p *packages) hasFunction(name string) bool {
	f, ok := p.lock.types.Scope().Lookup(name).(*types.Func)
	return ok && f.Signature().TypeParams().Len() == 0
}

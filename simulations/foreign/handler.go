package foreign

import (
	"fmt"
	"go/types"
	"strings"

	"redislocklab/simulations/internal/cause"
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

// handlerSource returns a test that passes the handler, as each process has it, to the judge. The judge checks its type,
// which depends on the exercise.
func (p *part) handlerSource() (imports, test string) {
	list := ""
	for _, process := range []byte(processes) {
		moreImports, begin := p.processSource(process)
		imports += moreImports
		name := p.lock.importName(process)
		if p.hasHandler() {
			list += fmt.Sprintf("\t\tfunc() any { %sreturn %s.%s },\n", begin, name, handlerFunction)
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

// hasHandler reports whether the package has a handlerFunction that can be used as a value.
func (p *packages) hasHandler() bool {
	f, ok := p.lock.types.Scope().Lookup(handlerFunction).(*types.Func)
	return ok && f.Signature().TypeParams().Len() == 0
}

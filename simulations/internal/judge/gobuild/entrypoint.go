package gobuild

import (
	"cmp"
	"fmt"
	"go/types"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/i18n"
)

// wanted ends a format: it says what the package of a lock must have, and names the manual.
const wanted = "; the judge needs New(client redis.UniversalClient, name string), whose result has " +
	"TryLock(context.Context, time.Duration) (bool, error) and Unlock(context.Context) error; " +
	"or a function Subject() locks.Subject (%s)"

const manual = "simulations/docs/judge-your-lock.md"

// entrypoint returns the name of the function through which the judge gets the lock: "Subject", or the constructor.
func (p *packages) entrypoint(constructor string) (string, error) {
	if constructor == handlerFunction {
		return constructor, nil
	}
	locks, err := p.Import(locksPackage)
	if err != nil {
		return "", err
	}
	redis, err := p.Import(redisPackage)
	if err != nil {
		return "", err
	}
	if subject, ok := p.lock.types.Scope().Lookup("Subject").(*types.Func); ok && constructor == "" {
		return "Subject", checkSubject(subject, typeOf(locks, "Subject"))
	}
	name := cmp.Or(constructor, "New")
	found, ok := p.lock.types.Scope().Lookup(name).(*types.Func)
	if !ok {
		return "", p.refuseMethods(i18n.Sprintf("package %s has no function %s"+wanted, p.lock.Name, name, p.manual))
	}
	return name, p.checkConstructor(found, clientTypes(redis), typeOf(locks, "Locker"))
}

// clientTypes returns the types that a simulated client has: a constructor can require either.
func clientTypes(redis *types.Package) []types.Type {
	return []types.Type{typeOf(redis, "UniversalClient"), types.NewPointer(typeOf(redis, "Client"))}
}

func typeOf(in *types.Package, name string) types.Type { return in.Scope().Lookup(name).Type() }

// checkSubject refuses a function Subject with another type than func() locks.Subject.
func checkSubject(f *types.Func, subject types.Type) error {
	want := types.NewSignatureType(nil, nil, nil, nil, types.NewTuple(types.NewVar(0, nil, "", subject)), false)
	if !types.Identical(f.Type(), want) {
		return refuse(noEntrypoint, i18n.Sprintf("Subject is %s; it must be func() locks.Subject", types.TypeString(f.Type(), packageName)))
	}
	return nil
}

// checkConstructor refuses a function that cannot be called with a client and a name, or whose result is no lock.
func (p *packages) checkConstructor(constructor *types.Func, clients []types.Type, locker types.Type) error {
	name, f := constructor.Name(), constructor.Signature()
	for parameter := range f.Params().Variables() {
		if err := refuseClient(cause.Lock, packageOf(parameter.Type())); err != nil {
			return err
		}
	}
	required := f.Params().Len()
	if f.Variadic() {
		required--
	}
	if f.TypeParams().Len() > 0 || required != 2 || f.Results().Len() != 1 ||
		!slices.ContainsFunc(clients, func(client types.Type) bool { return types.AssignableTo(client, f.Params().At(0).Type()) }) ||
		!types.AssignableTo(types.Typ[types.String], f.Params().At(1).Type()) {
		return p.refuseMethods(i18n.Sprintf("%s is %s"+wanted, name, types.TypeString(f, packageName), p.manual))
	}
	lock := f.Results().At(0).Type()
	method, wrongType := types.MissingMethod(lock, locker.Underlying().(*types.Interface), true)
	result := types.TypeString(lock, packageName)
	switch {
	case method == nil:
		return nil
	case wrongType:
		return p.refuseMethods(i18n.Sprintf("%s returns %s, whose method %s has another type"+wanted, name, result, method.Name(), p.manual))
	}
	return p.refuseMethods(i18n.Sprintf("%s returns %s, which has no method %s"+wanted, name, result, method.Name(), p.manual))
}

// packageName qualifies types as code does: "locks.Subject".
func packageName(p *types.Package) string { return p.Name() }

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
	examine.JudgeHandler(t, []func() any{
LIST	})
}
`)
}

// hasFunction reports whether the package has a function with this name that can be used as a value.
func (p *packages) hasFunction(name string) bool {
	f, ok := p.lock.types.Scope().Lookup(name).(*types.Func)
	return ok && f.Signature().TypeParams().Len() == 0
}

// refuseMethods refuses a lock that lacks what is wanted.
func (p *packages) refuseMethods(sentence string) error {
	adapter := ProgramAdapter
	if p.acceptsClient() {
		adapter = PackageAdapter
	}
	return refuseWithout(adapter, noEntrypoint, sentence)
}

// acceptsClient reports whether the lock's package exports a function, a variable or a field for a simulated client.
func (p *packages) acceptsClient() bool {
	redis, err := p.Import(redisPackage)
	if err != nil {
		return false
	}
	fits := func(v *types.Var) bool {
		return types.NewMethodSet(v.Type()).Len() > 0 &&
			slices.ContainsFunc(clientTypes(redis), func(client types.Type) bool { return types.AssignableTo(client, v.Type()) })
	}
	for name, object := range p.lock.info.Defs {
		switch object := object.(type) {
		case *types.Func:
			if name.IsExported() && slices.ContainsFunc(slices.Collect(object.Signature().Params().Variables()), fits) {
				return true
			}
		case *types.Var:
			if name.IsExported() && fits(object) {
				return true
			}
		}
	}
	return false
}

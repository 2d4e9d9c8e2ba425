package main

import (
	"fmt"
	"go/types"
	"strings"
)

// collector gathers the features of all packages on one system.
type collector struct {
	packages  map[string]*types.Package
	names     map[typeName]typeName // the result of chooseNames
	described map[typeName]bool
	features  []feature
}

// writer adds the features of one package to a collector.
type writer struct {
	*collector
	pkg string
}

// features describes the exported names of the public packages. It includes unexported and internal types that users
// reach through them, because users can call their methods.
func features(packages map[string]*types.Package, recorded []typeName) []feature {
	c := &collector{packages: packages, names: chooseNames(packages, recorded), described: map[typeName]bool{}}
	for _, object := range declarations(packages) {
		if isAPI(object) {
			w := writer{c, object.Pkg().Path()}
			w.add("package %s", object.Pkg().Name())
			w.declaration(object)
		}
	}
	return c.features
}

func (w writer) add(format string, args ...any) {
	w.features = append(w.features, feature{w.pkg, fmt.Sprintf(format, args...)})
}

func (w writer) declaration(object types.Object) {
	switch object := object.(type) {
	case *types.Const:
		w.add("const %s %s = %s", object.Name(), w.typeString(object.Type()), object.Val().ExactString())
	case *types.Var:
		w.add("var %s %s", object.Name(), w.typeString(object.Type()))
	case *types.Func:
		w.add("func %s%s", object.Name(), w.signature(object.Signature()))
	case *types.TypeName:
		target := w.typeString(object.Type()) // describes the type under its chosen name
		if !w.described[nameOf(object)] {
			w.add("type %s%s = %s", object.Name(), w.typeParamsOf(object), target)
		}
	}
}

// describe adds a defined type and its members, unless it has done so before.
func (c *collector) describe(chosen typeName, t *types.Named) {
	if c.described[chosen] {
		return
	}
	c.described[chosen] = true
	w := writer{c, chosen.pkg}
	head := "type " + chosen.name + w.typeParamsOf(c.packages[chosen.pkg].Scope().Lookup(chosen.name))
	switch underlying := t.Underlying().(type) {
	case *types.Interface:
		w.interfaceType(head, underlying)
		return
	case *types.Struct:
		w.add("%s struct", head)
		w.fields(head, t)
	default:
		w.add("%s %s", head, w.typeString(underlying))
	}
	w.methods(chosen.name, t)
}

// interfaceType also lists all methods in one line if users can implement the interface. A new method breaks their
// implementations, so it must count as a change.
func (w writer) interfaceType(head string, t *types.Interface) {
	if !t.IsMethodSet() {
		w.add("%s %s", head, w.typeString(t))
		return
	}
	var exported []string
	for method := range t.Methods() {
		if method.Exported() {
			exported = append(exported, method.Name())
			w.add("%s interface, %s%s", head, method.Name(), w.signature(method.Signature()))
		}
	}
	if len(exported) < t.NumMethods() {
		w.add("%s interface, unexported methods", head)
		return
	}
	w.add("%s interface { %s }", head, strings.Join(exported, ", "))
}

// fields adds the exported fields of a struct. It marks promoted ones, which a composite literal cannot set.
func (w writer) fields(head string, t *types.Named) {
	for _, field := range w.nestedFields(t, map[*types.Struct]bool{}) {
		selected, path, _ := types.LookupFieldOrMethod(t, true, nil, field.Name())
		if !field.Exported() || selected != field {
			continue
		}
		text := w.field(field)
		if len(path) > 1 {
			text = "promoted " + text
		}
		w.add("%s struct, %s", head, text)
	}
}

// nestedFields returns the fields of a struct and of those that it embeds, except fields that dependencies declare.
func (c *collector) nestedFields(t types.Type, seen map[*types.Struct]bool) []*types.Var {
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		t = pointer.Elem()
	}
	structure, ok := t.Underlying().(*types.Struct)
	if !ok || seen[structure] {
		return nil
	}
	seen[structure] = true
	var fields []*types.Var
	for field := range structure.Fields() {
		if isOwn(c.packages, field) {
			fields = append(fields, field)
		}
		if field.Embedded() {
			fields = append(fields, c.nestedFields(field.Type(), seen)...)
		}
	}
	return fields
}

// methods adds the exported methods of a type. For those promoted from a dependency, the line of the embedded field
// is enough; they would tie the snapshot to the version of the dependency.
func (w writer) methods(name string, t *types.Named) {
	ofValue := types.NewMethodSet(t)
	for selection := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		method := selection.Obj().(*types.Func)
		ofDependency := method.Pkg() != nil && !isOwn(w.packages, method)
		if !method.Exported() || ofDependency {
			continue
		}
		receiver := name
		if ofValue.Lookup(nil, method.Name()) == nil {
			receiver = "*" + name
		}
		w.add("method (%s) %s%s", receiver, method.Name(), w.signature(method.Signature()))
	}
}

package main

import (
	"fmt"
	"go/types"
	"strings"
)

var channelKeyword = map[types.ChanDir]string{types.SendRecv: "chan", types.SendOnly: "chan<-", types.RecvOnly: "<-chan"}

// typeString spells identical types in the same way. Unlike types.TypeString, it resolves aliases, omits the names of
// parameters, and numbers type parameters. It also describes each type of the modules that it meets.
func (w writer) typeString(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Basic:
		return types.Typ[t.Kind()].String() // byte is uint8
	case *types.Named:
		return w.named(t)
	case *types.TypeParam:
		return fmt.Sprintf("$%d", t.Index())
	case *types.Pointer:
		return "*" + w.typeString(t.Elem())
	case *types.Slice:
		return "[]" + w.typeString(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), w.typeString(t.Elem()))
	case *types.Map:
		return fmt.Sprintf("map[%s]%s", w.typeString(t.Key()), w.typeString(t.Elem()))
	case *types.Chan:
		return channelKeyword[t.Dir()] + " " + w.typeString(t.Elem())
	case *types.Signature:
		return "func" + w.signature(t)
	case *types.Struct:
		return w.structLiteral(t)
	case *types.Interface:
		return w.interfaceLiteral(t)
	case *types.Union:
		return w.union(t)
	}
	panic(fmt.Sprintf("unknown kind of type: %T", t))
}

func (w writer) named(t *types.Named) string {
	if t.Obj().Pkg() == nil { // error or comparable
		return t.Obj().Name()
	}
	name := nameOf(t.Obj())
	if chosen, ok := w.names[name]; ok {
		name = chosen
		w.describe(chosen, t.Origin())
	}
	var args []string
	for arg := range t.TypeArgs().Types() {
		args = append(args, w.typeString(arg))
	}
	if name.pkg == w.pkg {
		return name.name + inBrackets(args)
	}
	return name.pkg + "." + name.name + inBrackets(args)
}

func (w writer) signature(s *types.Signature) string {
	params, results := w.tuple(s.Params()), w.tuple(s.Results())
	if s.Variadic() {
		last := len(params) - 1
		params[last] = "..." + strings.TrimPrefix(params[last], "[]")
	}
	text := w.typeParams(s.TypeParams()) + "(" + strings.Join(params, ", ") + ")"
	switch len(results) {
	case 0:
		return text
	case 1:
		return text + " " + results[0]
	}
	return text + " (" + strings.Join(results, ", ") + ")"
}

func (w writer) tuple(t *types.Tuple) []string {
	var list []string
	for variable := range t.Variables() {
		list = append(list, w.typeString(variable.Type()))
	}
	return list
}

// typeParamsOf returns the type parameters of a defined type or an alias.
func (w writer) typeParamsOf(object types.Object) string {
	type generic interface{ TypeParams() *types.TypeParamList }
	return w.typeParams(object.Type().(generic).TypeParams())
}

func (w writer) typeParams(params *types.TypeParamList) string {
	var list []string
	for param := range params.TypeParams() {
		list = append(list, w.typeString(param)+" "+w.typeString(param.Constraint()))
	}
	return inBrackets(list)
}

func (w writer) field(field *types.Var) string {
	text := field.Name() + " " + w.typeString(field.Type())
	if field.Embedded() {
		return "embedded " + text
	}
	return text
}

func (w writer) structLiteral(t *types.Struct) string {
	var fields []string
	for field := range t.Fields() {
		fields = append(fields, w.field(field))
	}
	return "struct{" + strings.Join(fields, "; ") + "}"
}

func (w writer) interfaceLiteral(t *types.Interface) string {
	if t.Empty() {
		return "any"
	}
	var elements []string
	for method := range t.Methods() {
		elements = append(elements, method.Name()+w.signature(method.Signature()))
	}
	if !t.IsMethodSet() {
		for embedded := range t.EmbeddedTypes() {
			elements = append(elements, w.typeString(embedded))
		}
	}
	return "interface{" + strings.Join(elements, "; ") + "}"
}

func (w writer) union(t *types.Union) string {
	var terms []string
	for term := range t.Terms() {
		text := w.typeString(term.Type())
		if term.Tilde() {
			text = "~" + text
		}
		terms = append(terms, text)
	}
	return strings.Join(terms, " | ")
}

func inBrackets(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return "[" + strings.Join(list, ", ") + "]"
}

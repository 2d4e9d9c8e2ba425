package main

import (
	"go/types"
	"maps"
	"slices"
)

// typeName is the name of a type or an alias, with the import path of its package.
type typeName struct{ pkg, name string }

func nameOf(object types.Object) typeName { return typeName{object.Pkg().Path(), object.Name()} }

// chooseNames maps the declared name of each type in the packages to its name in the snapshot. A recorded name comes
// first, so that no line changes if a type moves or is renamed and leaves an alias.
func chooseNames(packages map[string]*types.Package, recorded []typeName) map[typeName]typeName {
	rank := func(object *types.TypeName) int {
		switch {
		case slices.Contains(recorded, nameOf(object)):
			return 4
		case isAPI(object) && !object.IsAlias():
			return 3
		case isAPI(object):
			return 2
		case !object.IsAlias():
			return 1
		}
		return 0
	}
	chosen, best := map[typeName]typeName{}, map[typeName]int{}
	for _, object := range declarations(packages) {
		candidate, ok := object.(*types.TypeName)
		if !ok {
			continue
		}
		named := definedType(candidate)
		if named == nil || !isOwn(packages, named.Obj()) {
			continue
		}
		if declared := nameOf(named.Obj()); rank(candidate) > best[declared] {
			chosen[declared] = nameOf(candidate)
			best[declared] = rank(candidate)
		}
	}
	return chosen
}

// definedType returns the defined type that a name stands for. It is nil for an alias of anything else, such as
// []int or List[int].
func definedType(object *types.TypeName) *types.Named {
	named, _ := types.Unalias(object.Type()).(*types.Named)
	alias, isAlias := object.Type().(*types.Alias)
	if named == nil || !isAlias {
		return named
	}
	if alias.TypeParams().Len() != named.TypeArgs().Len() {
		return nil
	}
	for i := range alias.TypeParams().Len() {
		if named.TypeArgs().At(i) != alias.TypeParams().At(i) {
			return nil
		}
	}
	return named.Origin()
}

// declarations returns everything that the packages declare at their top level, in a fixed order.
func declarations(packages map[string]*types.Package) []types.Object {
	var objects []types.Object
	for _, path := range slices.Sorted(maps.Keys(packages)) {
		scope := packages[path].Scope()
		for _, name := range scope.Names() {
			objects = append(objects, scope.Lookup(name))
		}
	}
	return objects
}

// isAPI reports whether users can name a top-level declaration.
func isAPI(object types.Object) bool {
	return object.Exported() && isPublic(object.Pkg().Path(), object.Pkg().Name())
}

// isOwn reports whether one of the packages declares the object.
func isOwn(packages map[string]*types.Package, object types.Object) bool {
	return object.Pkg() != nil && packages[object.Pkg().Path()] != nil
}

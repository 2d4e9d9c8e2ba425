package foreign

import (
	"cmp"
	"errors"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/types"
	"path/filepath"
)

func (p *packages) Import(path string) (*types.Package, error) {
	if c := p.findRebuilt(path); c != nil {
		return c.types, nil
	}
	return p.types.Import(path)
}

// typeCheck parses a package and resolves its names.
func (p *packages) typeCheck(env *buildEnv, c *rebuiltPackage) error {
	var errs []error
	for _, name := range c.GoFiles {
		path := filepath.Join(c.Dir, name)
		text, err := env.read(path)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(p.set, path, text, parser.ParseComments|parser.SkipObjectResolution)
		if list := (scanner.ErrorList)(nil); errors.As(err, &list) {
			errs = append(errs, list[0])
		}
		c.files = append(c.files, file)
	}
	if errs != nil {
		return env.compilerRefusal(errors.Join(errs...).Error())
	}
	c.info = &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}, Implicits: map[ast.Node]types.Object{},
	}
	config := types.Config{Importer: vendorImporter{p, c.ImportMap}, Error: func(err error) { errs = append(errs, err) }}
	c.types, _ = config.Check(c.ImportPath, p.set, c.files, c.info)
	if errs != nil {
		return env.compilerRefusal(errors.Join(errs...).Error())
	}
	return nil
}

// vendorImporter translates the import paths of a package that imports vendored packages.
type vendorImporter struct {
	*packages
	importMap map[string]string
}

func (v vendorImporter) Import(path string) (*types.Package, error) {
	return v.packages.Import(cmp.Or(v.importMap[path], path))
}

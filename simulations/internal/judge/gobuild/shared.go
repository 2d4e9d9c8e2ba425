package gobuild

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// largeSize is the size of the source code, with that of its imports, from which a library is compiled only once. Libraries
// that generate tokens are smaller, and their variables must differ between processes.
const largeSize = 128 << 10

// registries begin the paths of packages in which others register names when they are initialized. A second copy of such
// a package would register the same names, and end the program.
var registries = []string{
	"expvar", "flag", "github.com/gogo/protobuf/", "github.com/golang/protobuf/", "github.com/prometheus/client_golang/",
	"github.com/swaggo/swag", "google.golang.org/protobuf/",
}

// packageSet has packages by their import path.
type packageSet map[string]*listedPackage

func (s packageSet) has(path string) bool { return s[path] != nil }

// sharedPackages returns the packages that all simulated processes share, and that are compiled as they are. list has the
// packages that only the lock needs, each after its imports, and the lock last. A shared package imports only shared ones,
// because the types of a rebuilt package differ from those of its original.
func (env *buildEnv) sharedPackages(list []*listedPackage) packageSet {
	all, sizes := packageSet{}, map[string]int64{}
	for _, p := range list {
		all[p.ImportPath], sizes[p.ImportPath] = p, sourceSize(p)
	}
	needed, shared := neverShared(list, all), packageSet{}
	for count := -1; count < len(shared); {
		count = len(shared)
		importsShared := func(path string) bool { return isInternal(path) && shared.has(path) } // which a copy may not
		for _, p := range list {
			if needed.has(p.ImportPath) || shared.has(p.ImportPath) {
				continue
			}
			if env.isBetterShared(p, sizes) || slices.ContainsFunc(p.Imports, importsShared) {
				for _, path := range append(p.Deps, p.ImportPath) {
					if all.has(path) {
						shared[path] = all[path]
					}
				}
			}
		}
	}
	return shared
}

// neverShared returns the lock, and the packages that can reach Redis: the judge must see them create a client. A copy can
// import only the copy of an internal package, so those follow, and whatever imports any of them.
func neverShared(list []*listedPackage, all packageSet) packageSet {
	needed := packageSet{}
	for i, p := range list {
		usesClient := !isPartOfClient(p.ImportPath) && slices.ContainsFunc(p.Imports, isClient)
		if i == len(list)-1 || usesClient {
			needed[p.ImportPath] = p
		}
	}
	for count := 0; count < len(needed); {
		count = len(needed)
		for _, p := range list {
			if !slices.ContainsFunc(p.Imports, needed.has) && !needed.has(p.ImportPath) {
				continue
			}
			needed[p.ImportPath] = p
			for _, path := range p.Imports {
				if isInternal(path) && all.has(path) {
					needed[path] = all[path]
				}
			}
		}
	}
	return needed
}

// isBetterShared reports whether copies of a package would not work, or would take long to compile.
func (env *buildEnv) isBetterShared(p *listedPackage, sizes map[string]int64) bool {
	registers := slices.ContainsFunc(p.Imports, func(path string) bool {
		return slices.ContainsFunc(registries, func(prefix string) bool { return strings.HasPrefix(path, prefix) })
	})
	if registers || env.obstacle(p) != "" {
		return true
	}
	if env.isOfProject(p) {
		return false
	}
	size := sizes[p.ImportPath]
	for _, path := range p.Deps {
		size += sizes[path]
	}
	return size >= largeSize || len(p.SFiles) > 0 // assembly may name the path of its package
}

// obstacle returns the name of what prevents a copy of the package, cgo or assembly, or "". The assembler needs a real
// folder, and the judge creates none in the lab.
func (env *buildEnv) obstacle(p *listedPackage) string {
	switch {
	case len(p.CgoFiles) > 0:
		return "cgo"
	case len(p.SFiles) > 0 && env.module == "":
		return i18n.Text("assembly")
	}
	return ""
}

// isOfProject reports whether a package is in the lock's module, or in one that is in a folder next to it.
func (env *buildEnv) isOfProject(p *listedPackage) bool {
	m := p.Module
	if m == nil || m.Main {
		return true
	}
	inFolder := m.Replace != nil && m.Replace.Version == ""
	return inFolder && !env.libraries[m.Path]
}

func isInternal(path string) bool { return slices.Contains(strings.Split(path, "/"), "internal") }

func sourceSize(p *listedPackage) (size int64) {
	for _, name := range p.GoFiles {
		if info, err := os.Stat(filepath.Join(p.Dir, name)); err == nil {
			size += info.Size()
		}
	}
	return size
}

package docgen

import (
	"cmp"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"
)

// goPackage is a package under simulations, as go list describes it.
type goPackage struct {
	name    string // its folder under simulations, or simulations itself
	imports []string
}

// packages lists the packages under simulations, without exercises.
func (g *Generator) packages() (all []goPackage, err error) {
	list := exec.Command("go", "list", "-f", "{{.ImportPath}}\t{{join .Imports \" \"}}", "./simulations/...")
	list.Dir = g.Root
	output, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	for line := range strings.Lines(string(output)) {
		fields := strings.Split(line, "\t")
		if strings.Contains(fields[0], "/exercise") {
			continue
		}
		p := goPackage{name: node(fields[0])}
		for _, imported := range strings.Fields(fields[1]) {
			if strings.HasPrefix(imported, "redislocklab/simulations") {
				p.imports = append(p.imports, node(imported))
			}
		}
		all = append(all, p)
	}
	return all, nil
}

// packageGraph draws which package under simulations imports which. It omits an import that follows from
// two others.
func (g *Generator) packageGraph([]string) (string, error) {
	packages, err := g.packages()
	if err != nil {
		return "", err
	}
	imports := map[string][]string{}
	for _, p := range packages {
		imports[p.name] = p.imports
	}
	text := "```mermaid\ngraph TD\n"
	for _, from := range slices.Sorted(maps.Keys(imports)) {
		direct := slices.DeleteFunc(slices.Clone(imports[from]), func(to string) bool {
			return slices.ContainsFunc(imports[from], func(next string) bool { return reaches(imports, next, to) })
		})
		if len(direct) > 0 {
			text += fmt.Sprintf("  %s --> %s\n", from, strings.Join(direct, " & "))
		}
	}
	return text + "```\n", nil
}

// node returns the name of a package in the graph: its folder under simulations, or simulations itself.
func node(path string) string {
	return cmp.Or(strings.TrimPrefix(strings.TrimPrefix(path, "redislocklab/simulations"), "/"), "simulations")
}

// reaches reports whether a package imports another one, directly or through others.
func reaches(imports map[string][]string, from, to string) bool {
	return slices.ContainsFunc(imports[from], func(next string) bool { return next == to || reaches(imports, next, to) })
}

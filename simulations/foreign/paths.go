package foreign

import (
	"go/types"
	"path/filepath"
	"slices"
	"strings"
)

// anyClone stands for the lab's folder in rebuilt files, so that all clones share the compiled packages. The go command's
// -trimpath does not apply to line directives.
const anyClone = "/@redislocklab/"

// recordedPath returns the path of a file in stack traces. A package that may call runtime.Caller keeps the real one.
func (l Lock) recordedPath(p *types.Package, path string) string {
	rest, inLab := strings.CutPrefix(path, l.Root+"/")
	if !inLab || slices.ContainsFunc(p.Imports(), func(p *types.Package) bool { return p.Path() == "runtime" }) {
		return path
	}
	return anyClone + rest
}

// RealPaths returns the output of the compiler or of the program with the real paths of the lock's files.
func (l Lock) RealPaths(output string) string {
	root, err := filepath.Abs(l.Root)
	if err != nil {
		return output
	}
	return strings.ReplaceAll(output, anyClone, root+"/")
}

package foreign

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// vendoredModule is a module in a vendor folder.
type vendoredModule struct {
	path, version string
	goVersion     string // "": unknown
	local         bool   // it was copied from a folder, and not downloaded
	hasPackages   bool
}

// vendoredModules reads the modules.txt of a vendor folder. It returns nil if there is none.
func vendoredModules(vendor string) (all []*vendoredModule) {
	text, _ := os.ReadFile(filepath.Join(vendor, "modules.txt"))
	current := new(vendoredModule)
	for line := range strings.Lines(string(text)) {
		switch words := strings.Fields(line); {
		case len(words) == 0:
		case words[0] == "#" && len(words) >= 3: // "# PATH VERSION", and perhaps "=> FOLDER" or "=> PATH VERSION"
			current = &vendoredModule{path: words[1], version: words[2], local: len(words) == 5}
			if current.version != "=>" { // otherwise, the line only repeats a replace directive
				all = append(all, current)
			}
		case words[0] == "##":
			if i := slices.Index(words, "go"); i > 0 && i+1 < len(words) {
				current.goVersion = words[i+1]
			}
		default:
			current.hasPackages = true
		}
	}
	return all
}

// moduleText returns a go.mod for the module. It requires nothing, because the lock's go.mod requires every vendored
// module.
func (m *vendoredModule) moduleText() []byte {
	return fmt.Appendf(nil, "module %s\n\ngo %s\n", m.path, cmp.Or(m.goVersion, "1.16"))
}

// useVendor returns the flags of go mod edit with which the modules come from a vendor folder. It omits those that the
// lab requires, because the folder has only the packages that the project imports.
func (env *buildEnv) useVendor(vendor string, ofLab map[string]string) (edits []string, err error) {
	if slices.Contains(strings.Fields(os.Getenv("GOFLAGS")), "-mod=mod") {
		return nil, nil
	}
	for _, m := range vendoredModules(vendor) {
		if ofLab[m.path] != "" {
			continue
		}
		if !m.hasPackages {
			edits = append(edits, "-droprequire="+m.path)
			continue
		}
		folder := filepath.Join(vendor, filepath.FromSlash(m.path))
		if err := env.write(filepath.Join(folder, "go.mod"), m.moduleText()); err != nil {
			return nil, err
		}
		env.libraries[m.path] = !m.local
		edits = append(edits, "-require="+m.path+"@"+m.version, "-replace="+m.path+"="+folder)
	}
	return edits, nil
}

// labModule returns the lab's go.mod. A project that tests its lock with package locktest may have the lab in its vendor
// folder, without that file, and with all packages that the lab needs.
func (l Lock) labModule() ([]byte, error) {
	text, err := os.ReadFile(filepath.Join(l.Root, "go.mod"))
	if err != nil {
		for _, m := range vendoredModules(filepath.Dir(l.Root)) {
			if m.path == labPath {
				return m.moduleText(), nil
			}
		}
	}
	return text, err
}

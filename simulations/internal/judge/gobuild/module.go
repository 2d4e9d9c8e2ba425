package gobuild

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/version"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
)

// labPath is the path of the lab's module.
const labPath = "redislocklab"

var (
	goLine      = regexp.MustCompile(`(?m)^go (\S+)`)
	requireLine = regexp.MustCompile(`(?m)^\t(\S+) (v\S+)`)
)

// writeModule writes a go.mod and a go.sum for a lock outside of the lab's module. They are those in the
// folder home, if it has any, and require the lab as well. The program is then a module of its own: the lab may be in
// the module cache, where the go command accepts no additional files.
func (env *buildEnv) writeModule(ctx context.Context, home string) error {
	module := filepath.Join(env.temp, "go.mod")
	env.module, env.judged, env.libraries = filepath.Join(home, "go.mod"), filepath.Join(env.temp, "judged"), map[string]bool{}
	labModule, err := env.labModule()
	if err != nil {
		return err
	}
	labVersion := string(goLine.FindSubmatch(labModule)[1])
	lockModule, err := os.ReadFile(env.module)
	if err != nil { // the lock has no go.mod
		lockModule = fmt.Appendf(nil, "module lock\n\ngo %s\n", labVersion)
		env.overlay[filepath.Join(env.Folder, "go.mod")] = module
	}
	if line := goLine.FindSubmatch(lockModule); line != nil {
		env.goVersion = string(line[1])
	}
	if version.Compare("go"+env.goVersion, runtime.Version()) > 0 {
		return refuseWithout(ProgramAdapter, newerGo, i18n.Sprintf("%s needs Go %s, but this is %s", env.culprit().Name(), env.goVersion, runtime.Version()))
	}
	project, err := env.findWorkspace(ctx, home)
	if err != nil {
		return err
	}
	ofLab := requirements(labModule)
	vendored, err := env.useVendor(filepath.Join(project.folder, "vendor"), ofLab)
	if err != nil {
		return err
	}
	edits := slices.Concat(project.edits, vendored, env.requireLab(labVersion, ofLab, string(lockModule)))
	if sourcecode.IsLab(home) { // another clone of the lab
		edits = append(edits, "-module=lock")
	}
	judgedModule := fmt.Appendf(nil, "module %s\n\ngo %s\n", programPath, labVersion)
	err = errors.Join(os.MkdirAll(env.judged, 0o700), os.WriteFile(filepath.Join(env.judged, "go.mod"), judgedModule, 0o600),
		os.WriteFile(module, lockModule, 0o600), env.writeSums(project.sums))
	if err != nil {
		return err
	}
	for some := range slices.Chunk(edits, 100) { // Windows limits the length of a command
		if _, err := env.goCommand(ctx, slices.Concat([]string{"mod", "edit"}, some, []string{module})...); err != nil {
			return err
		}
	}
	env.flags = []string{"-mod=mod", "-modfile=" + module}
	return nil
}

// requirements returns the version of each module that the lab's go.mod requires.
func requirements(labModule []byte) map[string]string {
	versions := map[string]string{}
	for _, line := range requireLine.FindAllSubmatch(labModule, -1) {
		versions[string(line[1])] = string(line[2])
	}
	return versions
}

// requireLab returns the flags of go mod edit that add the lab, its requirements and the program to the lock's go.mod.
func (env *buildEnv) requireLab(labVersion string, ofLab map[string]string, lockModule string) []string {
	edits := []string{"-require=" + labPath + "@v0.0.0", "-replace=" + labPath + "=" + env.Root,
		"-require=" + programPath + "@v0.0.0", "-replace=" + programPath + "=" + env.judged}
	if version.Compare("go"+env.goVersion, "go"+labVersion) < 0 {
		edits = append(edits, "-go="+labVersion)
	}
	for _, path := range slices.Sorted(maps.Keys(ofLab)) {
		if !strings.Contains(lockModule, path+" ") {
			edits = append(edits, "-require="+path+"@"+ofLab[path])
		}
	}
	return edits
}

// writeSums writes a go.sum with the lines of the lab's and of these files, which need not exist.
func (env *buildEnv) writeSums(files []string) error {
	var all []byte
	for _, path := range append(files, filepath.Join(env.Root, "go.sum")) {
		sums, _ := os.ReadFile(path)
		all = append(append(all, sums...), '\n')
	}
	return os.WriteFile(filepath.Join(env.temp, "go.sum"), all, 0o600)
}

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

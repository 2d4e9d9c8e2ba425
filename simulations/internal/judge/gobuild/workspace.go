package gobuild

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// The go command accepts another go.mod neither in a workspace nor with a vendor folder. So the go.mod that the judge
// writes replaces each module of those by its folder.

// moduleFile has the fields of a go.mod or go.work that are needed here.
type moduleFile struct {
	Module  struct{ Path string }
	Use     []struct{ DiskPath string }
	Replace []struct {
		Old, New struct{ Path, Version string }
	}
}

// workspace is what a go.work adds to the lock's module.
type workspace struct {
	folder string   // that has the vendor folder, if there is one
	edits  []string // flags of go mod edit
	sums   []string // paths of files like go.sum
}

// findWorkspace returns the workspace of the module in the folder home. Without a go.work that uses the module, it has
// only that module.
func (env *buildEnv) findWorkspace(ctx context.Context, home string) (workspace, error) {
	alone := workspace{folder: home, sums: []string{filepath.Join(home, "go.sum")}}
	path := workFile(home)
	if path == "" {
		return alone, nil
	}
	work, err := env.readModuleFile(ctx, "work", path)
	if err != nil {
		return alone, err
	}
	w := workspace{folder: filepath.Dir(path), sums: []string{path + ".sum"}}
	var folders, members []string
	for _, use := range work.Use {
		folders = append(folders, realFolder(w.folder, use.DiskPath))
	}
	if !slices.Contains(folders, home) {
		return alone, nil
	}
	for _, folder := range folders {
		module, err := env.readModuleFile(ctx, "mod", filepath.Join(folder, "go.mod"))
		if err != nil {
			return alone, err
		}
		w.edits, w.sums = append(w.edits, module.replacements(folder)...), append(w.sums, filepath.Join(folder, "go.sum"))
		name := module.Module.Path
		members = append(members, "-replace="+name+"="+folder)
		if folder != home {
			members = append(members, "-require="+name+"@"+firstVersion(name))
		}
	}
	w.edits = slices.Concat(w.edits, work.replacements(w.folder), members) // the last edit of a module wins
	return w, nil
}

// workFile returns the path of the go.work that the go command uses in a folder, or "".
func workFile(folder string) string {
	switch path := os.Getenv("GOWORK"); path {
	case "off":
		return ""
	case "", "auto":
	default:
		return path
	}
	if path := filepath.Join(folderWith("go.work", folder), "go.work"); exists(path) {
		return path
	}
	return ""
}

// folderWith returns the nearest folder with that file, from start upwards, or else the topmost one.
func folderWith(file, start string) string {
	for !exists(filepath.Join(start, file)) && start != filepath.Dir(start) {
		start = filepath.Dir(start)
	}
	return start
}

// readModuleFile lets the command "go mod" or "go work" parse a file.
func (env *buildEnv) readModuleFile(ctx context.Context, command, path string) (file moduleFile, err error) {
	text, err := env.goCommand(ctx, command, "edit", "-json", path)
	if err == nil {
		err = json.Unmarshal(text, &file)
	}
	return file, err
}

// replacements returns the replace directives of a file in that folder as flags of go mod edit.
func (f moduleFile) replacements(folder string) (edits []string) {
	for _, r := range f.Replace {
		replacement := r.New.Path + "@" + r.New.Version
		if r.New.Version == "" {
			replacement = realFolder(folder, r.New.Path)
		}
		edits = append(edits, "-replace="+strings.TrimSuffix(r.Old.Path+"@"+r.Old.Version, "@")+"="+replacement)
	}
	return edits
}

// realFolder returns the absolute path, without symbolic links, of a folder that a file in the folder base names.
func realFolder(base, path string) string {
	if !filepath.IsAbs(path) {
		path = filepath.Join(base, path)
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

var majorVersion = regexp.MustCompile(`(?:/|^gopkg\.in/.*\.)(v\d+)$`)

// firstVersion returns a version that is valid for the path of a module.
func firstVersion(module string) string {
	if major := majorVersion.FindStringSubmatch(module); major != nil {
		return major[1] + ".0.0"
	}
	return "v0.0.0"
}

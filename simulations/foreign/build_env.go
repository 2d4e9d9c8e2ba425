package foreign

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"go/version"
	"os"
	"path/filepath"
	"regexp"
	"runtime"

	"redislocklab/simulations/sourcecode"
)

// buildEnv runs the go command in the lock's folder. The go.mod that it uses requires the modules of the
// lock and the lab. Additional files exist only for the go command, through its option -overlay.
type buildEnv struct {
	Lock
	temp      string
	judged    string            // the folder of programPath
	module    string            // the path of the lock's go.mod; "": the lab's
	goVersion string            // in that go.mod
	flags     []string          // for a go.mod other than the lab's
	overlay   map[string]string // what the go command reads instead of a file; "": the file does not exist
}

// buildEnv returns a *Refusal if there is no lock, or if it uses another Redis client.
func (l Lock) buildEnv(ctx context.Context, temp string) (*buildEnv, error) {
	l, err := l.resolve()
	if err != nil {
		return nil, err
	}
	env := &buildEnv{Lock: l, temp: temp, judged: filepath.Join(l.Root, "judged"), overlay: map[string]string{}}
	if l.Files != nil {
		for _, pattern := range []string{"*.go", "*.lua"} {
			existing, _ := filepath.Glob(filepath.Join(l.Folder, pattern))
			for _, path := range existing {
				env.overlay[path] = ""
			}
		}
	}
	for name, text := range l.Files {
		if err := env.write(filepath.Join(l.Folder, name), text); err != nil {
			return nil, err
		}
	}
	home := l.Folder // of the go.mod
	for !exists(filepath.Join(home, "go.mod")) && home != filepath.Dir(home) {
		home = filepath.Dir(home)
	}
	if home != l.Root {
		if err := env.writeModule(ctx, home); err != nil {
			return nil, err
		}
	}
	return env, env.checkClient()
}

// writeModule writes a go.mod and a go.sum for a lock outside of the lab's module. They are those in the
// folder home, if it has any, and require the lab as well. The program is then a module of its own: the lab may be in
// the module cache, where the go command accepts no additional files.
func (env *buildEnv) writeModule(ctx context.Context, home string) error {
	module, sums := filepath.Join(env.temp, "go.mod"), filepath.Join(env.temp, "go.sum")
	env.module = filepath.Join(home, "go.mod")
	labModule, err := os.ReadFile(filepath.Join(env.Root, "go.mod"))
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
		return refuse("the lock needs Go", env.goVersion+", but this is", runtime.Version())
	}
	env.judged = filepath.Join(env.temp, "judged")
	edit := []string{"mod", "edit", "-require=redislocklab@v0.0.0", "-replace=redislocklab=" + env.Root,
		"-require=" + programPath + "@v0.0.0", "-replace=" + programPath + "=" + env.judged}
	if version.Compare("go"+env.goVersion, "go"+labVersion) < 0 {
		edit = append(edit, "-go="+labVersion)
	}
	if sourcecode.IsLab(home) { // another clone of the lab
		edit = append(edit, "-module=lock")
	}
	for _, line := range requireLine.FindAllSubmatch(labModule, -1) {
		if path := string(line[1]); !bytes.Contains(lockModule, []byte(path+" ")) {
			edit = append(edit, "-require="+path+"@"+string(line[2]))
		}
	}
	labSums, _ := os.ReadFile(filepath.Join(env.Root, "go.sum"))
	lockSums, _ := os.ReadFile(filepath.Join(home, "go.sum"))
	judgedModule := fmt.Appendf(nil, "module %s\n\ngo %s\n", programPath, labVersion)
	err = errors.Join(os.MkdirAll(env.judged, 0o700), os.WriteFile(filepath.Join(env.judged, "go.mod"), judgedModule, 0o600),
		os.WriteFile(module, lockModule, 0o600), os.WriteFile(sums, bytes.Join([][]byte{labSums, lockSums}, []byte("\n")), 0o600))
	if err != nil {
		return err
	}
	if _, err := env.goCommand(ctx, append(edit, module)...); err != nil {
		return err
	}
	env.flags = []string{"-mod=mod", "-modfile=" + module}
	return nil
}

var (
	goLine      = regexp.MustCompile(`(?m)^go (\S+)`)
	requireLine = regexp.MustCompile(`(?m)^\t(\S+) (v\S+)`)
)

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// write adds a file that only the go command sees.
func (env *buildEnv) write(path string, text []byte) error {
	file, err := os.CreateTemp(env.temp, "*"+filepath.Ext(path))
	if err != nil {
		return err
	}
	_, writeErr := file.Write(text)
	env.overlay[path] = file.Name()
	return errors.Join(writeErr, file.Close())
}

// read returns the content of a file as the go command sees it.
func (env *buildEnv) read(path string) ([]byte, error) { return os.ReadFile(env.actualPath(path)) }

func (env *buildEnv) actualPath(path string) string {
	if replacement, replaced := env.overlay[path]; replaced {
		return replacement
	}
	return path
}

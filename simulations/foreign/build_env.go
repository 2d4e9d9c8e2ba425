package foreign

import (
	"context"
	"errors"
	"os"
	"path/filepath"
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
	libraries map[string]bool   // the downloaded modules that come from a vendor folder
	asProject bool              // the go command has the go.work and the toolchain of the lock's project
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
	if err := env.checkClient(); err != nil {
		return nil, err
	}
	if home := folderWith("go.mod", l.Folder); home != l.Root {
		if err := env.writeModule(ctx, home); err != nil {
			return nil, err
		}
	}
	return env, nil
}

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

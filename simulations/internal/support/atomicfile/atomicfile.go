// Package atomicfile writes a file so that an interruption cannot leave a part of it.
package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
)

// Write gives a file its whole new text, or leaves it as it is. Go, git and the exercises ignore the temporary file
// that an interruption can leave.
func Write(path string, text []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	file, err := os.CreateTemp(filepath.Dir(path), ".*.unfinished")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	_, err = file.Write(text)
	if err := errors.Join(err, file.Chmod(0o644), file.Sync(), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), path)
}

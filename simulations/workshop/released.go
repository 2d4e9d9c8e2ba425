package workshop

import (
	"bytes"
	"embed"
	"os"
	"regexp"

	"redislocklab/simulations/userlock"
)

// Exercise 5 of the first release began with the lock of stage 4, and lock.go called functions of wait.go. A reader
// who has begun with it keeps lock.go, but an update of the lab removes the other files.

// releasedFiles has the files that such a lock.go needs.
var releasedFiles = []string{"wait.go", "lock.lua", "unlock.lua"}

// frozen has their text. It must not follow changes of stage 4, because the reader's lock.go does not either.
//
//go:embed released/*.frozen
var frozen embed.FS

var definesBeside = regexp.MustCompile(`(?m)^func \(.*\) beside\(`)

// restoreReleased adds the missing files to files and to the exercise's folder, where an editor needs them, too.
func (e Exercise) restoreReleased(root string, files userlock.Files) error {
	if e.Number != 5 || !bytes.Contains(files["lock.go"], []byte(".beside(")) {
		return nil
	}
	for _, text := range files {
		if definesBeside.Match(text) {
			return nil
		}
	}
	for _, name := range releasedFiles {
		if files[name] != nil {
			continue
		}
		text, err := frozen.ReadFile("released/" + name + ".frozen")
		if err != nil {
			return err
		}
		files[name] = text
		if err := os.WriteFile(e.path(root, name), files[name], 0o644); err != nil {
			return err
		}
	}
	return nil
}

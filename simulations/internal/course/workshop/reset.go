package workshop

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"

	"redislocklab/simulations/internal/support/atomicfile"
)

// Reset restores the starter. It keeps the reader's files in the same folder, under names that git ignores, and
// returns those names. Neither an interruption nor another Reset at the same time can lose the reader's text.
func (e Exercise) Reset(root string) (kept []string, err error) {
	steps, err := e.resetSteps(root, func(backup string) { kept = append(kept, e.Folder+"/"+backup) })
	if err != nil {
		return nil, err
	}
	err = runSteps(steps)
	slices.Sort(kept)
	return kept, err
}

// resetSteps returns the writes of a reset. A file is replaced or removed only after its backup is complete, and a
// replacement is atomic. A starter or an empty added file needs no backup. The steps call keep with the name of each backup.
func (e Exercise) resetSteps(root string, keep func(backup string)) (steps []func() error, err error) {
	starter, err := e.Starter(root)
	if err != nil {
		return nil, err
	}
	current, err := e.ReaderFiles(root)
	if err != nil {
		return nil, err
	}
	isReaders := func(name string, text []byte) bool {
		return !bytes.Equal(text, starter[name]) && !e.isReleasedStarter(text)
	}
	backUp := func(name string) func() error {
		return func() error {
			saved, err := os.ReadFile(e.path(root, name)) // again, because another reset may have replaced or removed it
			if err != nil || !isReaders(name, asCode(name, saved)) {
				return unlessMissing(err)
			}
			backup, err := e.writeBackup(root, name, saved)
			if err == nil {
				keep(backup)
			}
			return err
		}
	}
	// Added files go first, because on Windows and macOS, the reader's Lock.go is also the starter's lock.go.
	for _, name := range slices.Sorted(maps.Keys(current)) {
		if _, inStarter := starter[name]; !inStarter {
			steps = append(steps, backUp(name), func() error { return unlessMissing(os.Remove(e.path(root, name))) })
		}
	}
	for _, name := range slices.Sorted(maps.Keys(starter)) {
		steps = append(steps, backUp(name), func() error { return writeIfDifferent(e.path(root, name), starter[name]) })
	}
	return steps, nil
}

// writeBackup saves the text of a reader's file under a new name, which it returns. Creating the file reserves that name.
func (e Exercise) writeBackup(root, name string, saved []byte) (backup string, err error) {
	for i := 1; ; i++ {
		backup = fmt.Sprintf("%s.yours%d", name, i)
		file, err := os.OpenFile(e.path(root, backup), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600) // the original may be private
		if errors.Is(err, fs.ErrExist) {
			continue
		} else if err != nil {
			return "", err
		}
		_, err = file.Write(saved)
		if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
			return "", errors.Join(err, os.Remove(file.Name()))
		}
		return backup, nil
	}
}

func writeIfDifferent(path string, text []byte) error {
	if saved, err := os.ReadFile(path); err == nil && bytes.Equal(saved, text) {
		return nil
	}
	return atomicfile.Write(path, text)
}

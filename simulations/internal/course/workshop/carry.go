package workshop

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/atomicfile"
	"redislocklab/simulations/internal/support/sourcecode"
)

// ErrChanged is the error of Carry if the next exercise is neither its starter nor this copy.
var ErrChanged = errors.New("the exercise is no longer its starter")

// Carry replaces the starter of the exercise to with the reader's solution of e. solved has the files that were judged.
// It changes nothing and returns ErrChanged if the reader has changed or added a file there. After an interruption,
// another call completes the copy.
func (e Exercise) Carry(root string, solved findings.Files, to Exercise) error {
	steps, err := e.carrySteps(root, solved, to)
	if err != nil {
		return err
	}
	return runSteps(steps)
}

// carrySteps returns the writes that the copy still needs. Each is atomic, so that every file is always either that of
// the starter or that of the copy. The file to edit comes last.
func (e Exercise) carrySteps(root string, solved findings.Files, to Exercise) (steps []func() error, err error) {
	starter, err := to.Starter(root)
	if err != nil {
		return nil, err
	}
	wanted, err := e.carried(root, solved, to, starter)
	if err != nil {
		return nil, err
	}
	current, err := to.ReaderFiles(root)
	if err != nil {
		return nil, err
	}
	for name := range wanted { // ReaderFiles has only Go files and scripts
		if text, err := readText(to.path(root, name)); err == nil {
			current[name] = text
		} else if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	for name := range current {
		if !sameFile(current, starter, name) && !sameFile(current, wanted, name) && !to.isReleasedStarter(current[name]) {
			return nil, ErrChanged
		}
	}
	all := maps.Clone(current)
	maps.Copy(all, wanted)
	delete(all, to.File())
	for _, name := range append(slices.Sorted(maps.Keys(all)), to.File()) {
		text, isWanted := wanted[name]
		switch {
		case !isWanted: // the lock does not use this file of the starter
			steps = append(steps, func() error { return unlessMissing(os.Remove(to.path(root, name))) })
		case !sameFile(current, wanted, name):
			steps = append(steps, func() error { return atomicfile.Write(to.path(root, name), text) })
		}
	}
	return steps, nil
}

// carried returns the files with which the reader begins the exercise to, whose starter is next.
func (e Exercise) carried(root string, solved findings.Files, to Exercise, next findings.Files) (findings.Files, error) {
	starter, err := e.Starter(root)
	if err != nil {
		return nil, err
	}
	files, err := e.withEmbedded(root, solved)
	if err != nil {
		return nil, err
	}
	for name, text := range files {
		if filepath.Ext(name) == ".go" {
			files[name] = withoutTask(text, starter[e.File()])
		}
	}
	for _, name := range to.Given { // a given Go file follows the exercise, unless the reader has changed or removed it
		if filepath.Ext(name) == ".go" && sameFile(solved, starter, name) {
			files[name] = next[name]
		}
	}
	code, found := files[to.File()]
	if !found { // the lock is in a file of another name
		code = []byte("package exercise\n")
	}
	if !bytes.HasPrefix(code, []byte("package ")) {
		code = append([]byte("\n"), code...)
	}
	files[to.File()] = slices.Concat(taskComment.Find(next[to.File()]), code)
	return files, nil
}

var (
	taskComment = regexp.MustCompile(`(?m)^// Exercise \d+:.*\n(?://(?:[ \t].*)?\n)*`)
	todoLine    = regexp.MustCompile(`(?m)^[ \t]*// TODO.*\n`)
)

// withoutTask removes the task from a Go file, and the TODO comments that it has from the starter.
func withoutTask(text, starter []byte) []byte {
	at := taskComment.FindIndex(text)
	if at != nil && packageClause.Match(text[at[1]:]) {
		text = slices.Concat(text[:at[0]], bytes.TrimLeft(text[at[1]:], "\n"))
	}
	for _, todo := range todoLine.FindAll(starter, -1) {
		text = bytes.Replace(text, append([]byte("\n"), todo...), []byte("\n"), 1)
	}
	return text
}

// withEmbedded returns the files, and those that they embed. These can have any name, and be in a subfolder.
func (e Exercise) withEmbedded(root string, files findings.Files) (findings.Files, error) {
	all, folder := maps.Clone(files), os.DirFS(e.path(root, ""))
	add := func(name string, entry fs.DirEntry, err error) error {
		if _, known := all[name]; err != nil || known || entry.IsDir() {
			return err
		}
		all[name], err = readText(e.path(root, name))
		return err
	}
	for _, text := range files {
		for _, pattern := range sourcecode.EmbedPatterns(string(text)) {
			names, _ := fs.Glob(folder, pattern) // the compiler has checked it
			for _, name := range names {
				if err := fs.WalkDir(folder, name, add); err != nil {
					return nil, err
				}
			}
		}
	}
	return all, nil
}

// sameFile reports whether a file has the same text in both sets, or is in neither.
func sameFile(a, b findings.Files, name string) bool {
	first, inA := a[name]
	second, inB := b[name]
	return inA == inB && bytes.Equal(first, second)
}

// Changed reports whether the reader has changed or added a file.
func (e Exercise) Changed(root string) (bool, error) {
	starter, err := e.Starter(root)
	if err != nil {
		return false, err
	}
	files, err := e.ReaderFiles(root)
	for name := range files {
		if !sameFile(files, starter, name) && !e.isReleasedStarter(files[name]) {
			return true, err
		}
	}
	return false, err
}

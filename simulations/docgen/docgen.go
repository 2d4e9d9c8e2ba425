// Package docgen keeps the generated parts of the documents up to date: tables, timelines, code excerpts and
// pictures that follow from a run or from the source code. Start with Generator; blocks.go lists the kinds
// of blocks, and document.go finds them in a file.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package docgen

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations/report"
)

// Generator writes the blocks of the documents.
type Generator struct {
	T    *testing.T
	Root string // the folder of go.mod

	// Play runs a race on a lock; both are given by name.
	Play func(race, lock string) (report.Run, error)
	// Blocks are kinds of blocks in addition to those of this package, by name.
	Blocks map[string]Block

	folder   string            // of the current document
	pictures map[string]string // the files of the pictures that the documents show; nil: text only
}

// Documents returns the names of all files that can have blocks.
func (g *Generator) Documents() []string {
	var files []string
	for _, pattern := range []string{"README*.md", "stage*/README*.md", "simulations/docs/*.md", "simulations/README*.md", "simulations/*/README*.md",
		"simulations/shop/[a-z]*.md"} {
		found, _ := filepath.Glob(filepath.Join(g.Root, filepath.FromSlash(pattern)))
		files = append(files, found...)
	}
	return files
}

// Update writes the documents and the pictures that have changed.
func (g *Generator) Update() error {
	changed, err := g.changes()
	if err != nil {
		return err
	}
	for _, path := range slices.Sorted(maps.Keys(changed)) {
		if err := save(path, changed[path]); err != nil {
			return err
		}
	}
	return nil
}

// Check returns an error that names the files that Update would change.
func (g *Generator) Check() error {
	changed, err := g.changes()
	if err == nil && len(changed) > 0 {
		err = fmt.Errorf("out of date (make docs updates them):\n  %s", strings.Join(slices.Sorted(maps.Keys(changed)), "\n  "))
	}
	return err
}

// changes returns the new text of each file that is out of date; "": the file is no longer needed.
func (g *Generator) changes() (map[string]string, error) {
	if err := g.compareTranslations(); err != nil {
		return nil, err
	}
	changed := map[string]string{}
	g.pictures = map[string]string{}
	for _, path := range g.Documents() {
		before, after, err := g.regenerate(path)
		if err != nil {
			return nil, err
		}
		if before != after {
			changed[path] = after
		}
	}
	return changed, g.changedPictures(changed)
}

// save writes a file and creates its folder, or removes the file if text is empty.
func save(path, text string) error {
	if text == "" {
		return os.Remove(path)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o644)
}

package lab

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"redislocklab/simulations/internal/atomicfile"
)

// bookmarkFile is in the top folder, and git ignores it.
const bookmarkFile = ".bookmark"

// bookmark records where the reader is in the course.
type bookmark struct {
	next string // the stop at which make next goes on; "": it has not been used
	read string // the last lesson that the reader opened before that

	damaged bool // the file exists, but names no place in the course
}

// readBookmark ignores lines that it does not understand. Without a file, the bookmark is empty.
func readBookmark(root string) (b bookmark) {
	text, err := os.ReadFile(filepath.Join(root, bookmarkFile))
	for line := range strings.Lines(strings.TrimPrefix(string(text), "\ufeff")) {
		name, value, _ := strings.Cut(line, ":")
		switch strings.TrimSpace(name) {
		case "next":
			b.next = strings.TrimSpace(value)
		case "read":
			b.read = strings.TrimSpace(value)
		}
	}
	if errors.Is(err, fs.ErrNotExist) || b.namesAPlace() {
		return b
	}
	return bookmark{damaged: true}
}

func (b bookmark) namesAPlace() bool {
	if b.next == "" {
		return findStop(course(b), "lesson "+b.read) >= 0
	}
	return findStop(course(b), b.next) >= 0 || afterFormerEnd[b.next] != ""
}

// hasReachedOwnLesson reports whether no other lesson is left.
func (b bookmark) hasReachedOwnLesson() bool {
	return b.next == "lesson "+ownLesson || b.next == endStop || afterFormerEnd[b.next] == ownLesson
}

// save replaces the file in one step.
func (b bookmark) save(root string) error {
	text := fmt.Sprintf("# Where you are in the course. make next STAGE=0 starts again.\nnext: %s\nread: %s\n", b.next, b.read)
	return atomicfile.Write(filepath.Join(root, bookmarkFile), []byte(text))
}

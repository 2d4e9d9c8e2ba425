package workshop

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
)

// BookmarkFile is in the top folder, and git ignores it.
const BookmarkFile = ".bookmark"

// Bookmark records where the reader is in the course.
type Bookmark struct {
	Next  string // the stop at which make next goes on; "": it has not been used
	Read  string // the last lesson that the reader opened before that
	Reset []int  // exercises whose starter the reader has asked for
}

// ReadBookmark ignores lines that it does not understand. Without a readable file, the bookmark is empty.
func ReadBookmark(root string) (b Bookmark) {
	text, _ := readText(filepath.Join(root, BookmarkFile))
	for line := range strings.Lines(string(text)) {
		name, value, _ := strings.Cut(line, ":")
		value = strings.TrimSpace(value)
		switch strings.TrimSpace(name) {
		case "next":
			b.Next = value
		case "read":
			b.Read = value
		case "reset":
			if number, err := strconv.Atoi(value); err == nil {
				b.Reset = append(b.Reset, number)
			}
		}
	}
	return b
}

// Save replaces the file in one step.
func (b Bookmark) Save(root string) error {
	text := fmt.Sprintf("# Where you are in the course. make next STAGE=0 starts again.\nnext: %s\nread: %s\n", b.Next, b.Read)
	for _, number := range b.Reset {
		text += fmt.Sprintf("reset: %d\n", number)
	}
	return writeAtomically(filepath.Join(root, BookmarkFile), []byte(text))
}

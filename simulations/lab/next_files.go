package lab

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/workshop"
)

// carry copies the lock that solves the exercise of a stop to the next one, if it may, and says what it has done.
func (l *Lab) carry(from stop, solved userlock.Files, to workshop.Exercise) (string, error) {
	before, err := to.ReaderFiles(l.Root)
	if err != nil {
		return "", err
	}
	err = from.exercise.Carry(l.Root, solved, to)
	if errors.Is(err, workshop.ErrChanged) {
		return i18n.Sprintf("Exercise %d keeps your work, so this lock was not copied there.", to.Number), nil
	} else if err != nil { // the course also works without the copy
		return i18n.Sprintf("Your lock cannot be copied to `%s`: %s.", l.path(to.Folder), reasonOf(err)), nil
	}
	after, err := to.ReaderFiles(l.Root)
	text := i18n.Sprintf("Your lock was copied to `%s`, where you go on building it. If you prefer the starter of exercise %d, `%s` restores it.",
		l.path(to.Folder), to.Number, commands.Make("reset", fmt.Sprint(to.Number))) + "\n\n"
	for _, name := range slices.Sorted(maps.Keys(before)) {
		file := l.path(to.Folder + "/" + name)
		if now, exists := after[name]; !exists {
			text += "- " + i18n.Sprintf("removed: `%s`", file) + "\n"
		} else if !bytes.Equal(now, before[name]) {
			text += "- " + i18n.Sprintf("replaced: `%s`", file) + "\n"
		}
	}
	return text, err
}

// reasonOf returns why a file could not be written, without the name of a temporary file.
func reasonOf(err error) string {
	if reason, ok := errors.AsType[syscall.Errno](err); ok {
		return reason.Error()
	}
	return err.Error()
}

// wrongFile returns advice for a reader who has last edited the starter or a finished stage, and not the exercise; else "".
// Only git knows the original of those files, so an edit goes unnoticed without it.
func (l *Lab) wrongFile(e workshop.Exercise) string {
	starter := e.Folder + "/" + e.File() + ".starter"
	args := []string{"-C", l.Root, "diff", "--name-only", "--relative", "HEAD", "--", starter}
	for _, folder := range []string{path.Dir(e.Folder), e.From} {
		if folder != "" {
			args = append(args, ":(glob)"+folder+"/*.go", ":(glob)"+folder+"/*.lua")
		}
	}
	changed, _ := exec.Command("git", args...).Output()
	for _, file := range strings.Fields(string(changed)) {
		if l.savedAt(file).After(l.savedAt(e.Folder + "/" + e.File())) {
			return i18n.Sprintf("You have edited `%s`, which is not the file of the exercise. Move your change to `%s`. Then undo the edit: `%s`",
				l.path(file), l.editedFile(e), "git restore "+l.path(file))
		}
	}
	return ""
}

// savedAt returns when a file of the lab was last written, or the zero time if it is missing.
func (l *Lab) savedAt(file string) time.Time {
	info, err := os.Stat(filepath.Join(l.Root, file))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

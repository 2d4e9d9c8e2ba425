package parent

import (
	"os"
	"strings"
	"sync"
)

const markSuffix = ".mark"

var markFile = sync.OnceValues(func() (*os.File, error) { return os.Create(file + markSuffix) })

// Mark records in one line what the child does now. Unlike Send, it is cheap enough for each of many thousand runs.
func Mark(line string) error {
	if file == "" {
		return nil
	}
	f, err := markFile()
	if err == nil {
		_, err = f.WriteAt([]byte(line+"\n"), 0)
	}
	return err
}

// LastMark returns the last mark of a child that has ended; "" if there is none. file is that of its reports.
func LastMark(file string) string {
	text, _ := os.ReadFile(file + markSuffix)
	line, _, _ := strings.Cut(string(text), "\n") // the rest is from longer marks
	return line
}

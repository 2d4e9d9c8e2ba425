package workshop

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
)

// path returns the path of a file in the exercise's folder.
func (e Exercise) path(root, name string) string {
	return filepath.Join(root, filepath.FromSlash(e.Folder), name)
}

// testFile lets go test judge an exercise. It belongs to the lab, and not to the reader.
const testFile = "simulator_test.go"

// ReaderFiles returns the reader's files: Go files and Lua scripts. It restores those that a lock.go of the first
// release needs.
func (e Exercise) ReaderFiles(root string) (findings.Files, error) {
	files, err := readFiles(e.path(root, ""), func(name string) bool { return name != testFile })
	if err != nil {
		return nil, err
	}
	return files, e.restoreReleased(root, files)
}

// Starter returns the files with which an exercise begins.
func (e Exercise) Starter(root string) (findings.Files, error) {
	return e.withVersion(root, ".starter")
}

// Solution returns the files of a correct answer.
func (e Exercise) Solution(root string) (findings.Files, error) {
	if e.Answer == "" || e.Short {
		return e.withVersion(root, ".answer")
	}
	files, err := readFiles(filepath.Join(root, e.Answer), func(name string) bool { return !strings.HasSuffix(name, "_test.go") })
	for name, text := range files {
		files[name] = inExercise(text)
	}
	return files, err
}

// inExercise returns the text of a stage's file with the package clause of an exercise.
func inExercise(text []byte) []byte {
	return packageClause.ReplaceAll(text, []byte("package exercise"))
}

var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// withVersion returns the given files, and the version of the reader's file that has this suffix.
func (e Exercise) withVersion(root, suffix string) (findings.Files, error) {
	files := findings.Files{}
	for _, name := range e.Given {
		text, err := readText(filepath.Join(root, e.From, name))
		if err != nil {
			return nil, err
		}
		files[name] = inExercise(text)
	}
	var err error
	files[e.File()], err = readText(e.path(root, e.File()+suffix))
	return files, err
}

// readFiles returns the Go files and Lua scripts in a folder whose names are wanted.
func readFiles(folder string, wanted func(name string) bool) (findings.Files, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	files := findings.Files{}
	for _, entry := range entries {
		name := entry.Name()
		ext := filepath.Ext(name)
		isCode := ext == ".go" || ext == ".lua"
		hidden := strings.ContainsAny(name[:1], "._") // editors create such files
		if !isCode || hidden || entry.IsDir() || !wanted(name) {
			continue
		}
		files[name], err = readCode(filepath.Join(folder, name))
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}

// Task returns the comment at the top of the starter in Markdown, without its title, and in the language of the output.
// Each paragraph and each rule is one line.
func (e Exercise) Task(root string) (string, error) {
	starter, err := readText(e.path(root, e.File()+".starter"))
	if err != nil {
		return "", err
	}
	text := ""
	for _, block := range sourcecode.ParseTask(starter) {
		if block.Rules == nil {
			text += i18n.Lookup(block.Paragraph) + "\n"
		}
		for i, rule := range block.Rules {
			marker := "- "
			if block.Numbered {
				marker = fmt.Sprintf("%d. ", i+1)
			}
			text += marker + i18n.Lookup(rule) + "\n"
		}
		text += "\n"
	}
	return text, nil
}

// Hints returns the hints in Markdown, from a vague one to nearly the answer. They are in the language of the output,
// if they are translated. Each has a section (###) for each of the Steps.
func (e Exercise) Hints(root string) ([]string, error) {
	text, err := readText(e.path(root, "hints.md"))
	if chinese, missing := readText(e.path(root, "hints.zh-CN.md")); i18n.Chinese() && missing == nil {
		text, err = chinese, nil
	}
	if err != nil {
		return nil, err
	}
	_, hints, _ := strings.Cut(string(text), "\n## ") // without the introduction, which is for readers of the file
	return strings.Split(hints, "\n## "), nil
}

// Untouched reports whether the reader's file is still the starter, or that of an earlier release.
func (e Exercise) Untouched(root string, files findings.Files) bool {
	starter, err := e.Starter(root)
	return err == nil && (bytes.Equal(files[e.File()], starter[e.File()]) || e.isReleasedStarter(files[e.File()]))
}

// runSteps runs the writes of a reset or a copy, up to the first that fails.
func runSteps(steps []func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// unlessMissing returns nil if the error only says that a file doesn't exist.
func unlessMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// readText returns the text of a file in UTF-8, without a byte-order mark and with a line feed after each line,
// however an editor or a clone on Windows has saved it.
func readText(path string) ([]byte, error) {
	text, err := os.ReadFile(path)
	return decode(text), err
}

// byteOrderMark is how some editors begin a file. Go accepts it, but Redis does not.
const byteOrderMark = "\ufeff"

// readCode is like readText, but a Lua script keeps its byte-order mark, because go:embed would keep it.
func readCode(path string) ([]byte, error) {
	saved, err := os.ReadFile(path)
	return asCode(path, saved), err
}

// asCode returns what readCode does for a file with this content.
func asCode(path string, saved []byte) []byte {
	hasMark := func(mark string) bool { return bytes.HasPrefix(saved, []byte(mark)) }
	if filepath.Ext(path) == ".lua" && slices.ContainsFunc([]string{byteOrderMark, "\xff\xfe", "\xfe\xff"}, hasMark) {
		return append([]byte(byteOrderMark), decode(saved)...)
	}
	return decode(saved)
}

// markedScript says how to repair an embedded script with a byte-order mark. It returns "" if there is none.
func markedScript(files findings.Files) string {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if bytes.HasPrefix(files[name], []byte(byteOrderMark)) && filepath.Ext(name) == ".lua" && embeds(files, name) {
			return faultsim.ByteOrderMarkAdvice(name)
		}
	}
	return ""
}

func decode(text []byte) []byte {
	if rest, ok := bytes.CutPrefix(text, []byte("\xff\xfe")); ok {
		text = fromUTF16(rest, binary.LittleEndian)
	} else if rest, ok := bytes.CutPrefix(text, []byte("\xfe\xff")); ok {
		text = fromUTF16(rest, binary.BigEndian)
	}
	return []byte(lineEnds.Replace(strings.TrimPrefix(string(text), byteOrderMark)))
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func fromUTF16(text []byte, order binary.ByteOrder) []byte {
	units := make([]uint16, len(text)/2)
	for i := range units {
		units[i] = order.Uint16(text[2*i:])
	}
	return []byte(string(utf16.Decode(units)))
}

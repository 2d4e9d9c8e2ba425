package report

import (
	"fmt"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/picture"
)

// Function is a function of a lock, with the commands that it sent in a run.
type Function struct {
	File  string // "lock.go"
	Name  string // "Unlock"; "" outside of functions
	Lines []Line // without those that are far from a command
}

// Line is a line of source code.
type Line struct {
	Number  int    // 0: lines are omitted here
	Code    string // without the line feed; a tab is two spaces
	Sent    []Note // the commands that the line sent, in order
	Between []Note // what happened after that, before the process sent a command in a later line
}

// Note is a step of a run, beside the line that it belongs to.
type Note struct {
	Step int // from 1
	picture.Row
}

// labFolder returns the folder of the lab's go.mod; "" if the source code is not on this computer.
var labFolder = sync.OnceValue(func() string {
	root, _ := sourcecode.Find(".")
	return root
})

// sourceFolder returns the folder with the source code of the lock.
func (s Run) sourceFolder() string {
	switch {
	case s.Folder != "":
		return s.Folder
	case strings.HasPrefix(s.Lock, "stage"):
		return filepath.Join(labFolder(), s.Lock)
	case strings.HasPrefix(s.Lock, "article"):
		return filepath.Join(labFolder(), "simulations", "articles")
	}
	return filepath.Join(labFolder(), "simulations", "beyond", s.Lock)
}

// Functions returns the functions that sent the commands of the run, the latest first. It omits those whose source code is not found, as
// that of a lock in another language.
func (s Run) Functions() (functions []Function) {
	rows := s.Picture().Rows
	notes := notesOf(rows)
	for _, file := range slices.Sorted(maps.Keys(notes)) {
		functions = append(functions, functionsOf(filepath.Join(s.sourceFolder(), file), notes[file], rows)...)
	}
	slices.SortStableFunc(functions, func(a, b Function) int { return b.lastStep() - a.lastStep() })
	return functions
}

// notesOf returns the steps that have a source line, by file and line.
func notesOf(rows []picture.Row) map[string]map[int][]Note {
	notes := map[string]map[int][]Note{}
	for i, row := range rows {
		file, line := sourceLine(row)
		if file == "" {
			continue
		}
		if notes[file] == nil {
			notes[file] = map[int][]Note{}
		}
		notes[file][line] = append(notes[file][line], Note{i + 1, row})
	}
	return notes
}

// lastStep returns the step of the last command that the function sent.
func (f Function) lastStep() (last int) {
	for _, line := range f.Lines {
		for _, note := range line.Sent {
			last = max(last, note.Step)
		}
	}
	return last
}

// sourceLine returns the line that sent the command of a step; "" if there is none.
func sourceLine(row picture.Row) (file string, line int) {
	name, number, found := strings.Cut(row.Source, ":")
	if _, err := fmt.Sscan(number, &line); !found || err != nil || row.Actor == "" {
		return "", 0
	}
	return filepath.Base(name), line
}

// functionsOf returns the functions in a file that sent commands.
func functionsOf(path string, notes map[int][]Note, rows []picture.Row) (functions []Function) {
	for _, d := range readDeclarations(path) {
		f := d.shown.withNotes(notes)
		last := f.Lines[len(f.Lines)-1].Number
		for i, line := range f.Lines {
			for _, note := range line.Sent {
				f.Lines[i].Between = append(f.Lines[i].Between, between(note, last, rows)...)
			}
		}
		if f.lastStep() > 0 {
			f.Lines = withoutDistant(f.Lines)
			functions = append(functions, f)
		}
	}
	return functions
}

// between returns the steps after a command, up to the one that the same process sends in a later line of the function,
// which ends in the line last. These steps are the reason why two commands are not one. The result is nil if no other
// process took a step, unless the process crashed.
func between(sent Note, last int, rows []picture.Row) (steps []Note) {
	file, from := sourceLine(sent.Row)
	others := false
	for i := sent.Step; i < len(rows); i++ {
		row := rows[i]
		if row.Actor == sent.Actor {
			if row.Kind == trace.Crashed {
				return append(steps, Note{i + 1, row})
			}
			if nextFile, line := sourceLine(row); nextFile != "" {
				if others && nextFile == file && from < line && line <= last {
					return steps
				}
				return nil
			}
		}
		others = others || row.Actor != sent.Actor
		steps = append(steps, Note{i + 1, row})
	}
	return nil
}

// short is the number of lines up to which a function is shown completely.
const short = 10

// withoutDistant keeps the lines that send commands, and those next to them.
func withoutDistant(lines []Line) (near []Line) {
	if len(lines) <= short {
		return lines
	}
	sends := func(i int) bool { return i >= 0 && i < len(lines) && lines[i].Sent != nil }
	for i, line := range lines {
		if sends(i-1) || sends(i) || sends(i+1) {
			near = append(near, line)
		} else if near != nil && near[len(near)-1].Number > 0 {
			near = append(near, Line{})
		}
	}
	if near[len(near)-1].Number == 0 {
		near = near[:len(near)-1]
	}
	return near
}

// declaration is a declaration at the top level of a Go file, with its lines as the page shows them.
type declaration struct {
	sourcecode.Declaration
	shown Function
}

// readDeclarations returns the declarations of a file; nil if it cannot be read or parsed.
func readDeclarations(path string) (all []declaration) {
	text, _ := os.ReadFile(path) // an empty text cannot be parsed
	declared, _ := sourcecode.ReadDeclarations(path, text, 0)
	lines := strings.Split(strings.ReplaceAll(string(text), "\r\n", "\n"), "\n")
	for _, parsed := range declared {
		d := declaration{parsed, Function{File: filepath.Base(path)}}
		if d.Kind == token.FUNC {
			d.shown.Name = d.Name()
		}
		for n := d.lineOf(d.Syntax.Pos()); n <= d.lineOf(d.Syntax.End()); n++ {
			code := strings.ReplaceAll(strings.ToValidUTF8(lines[n-1], "?"), "\t", "  ")
			d.shown.Lines = append(d.shown.Lines, Line{Number: n, Code: code})
		}
		all = append(all, d)
	}
	return all
}

func (d declaration) lineOf(position token.Pos) int {
	return d.Positions.PositionFor(position, false).Line
}

// withNotes returns a copy of the function with the notes of each line.
func (f Function) withNotes(notes map[int][]Note) Function {
	f.Lines = slices.Clone(f.Lines)
	for i, line := range f.Lines {
		f.Lines[i].Sent = notes[line.Number]
	}
	return f
}

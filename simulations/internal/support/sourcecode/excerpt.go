package sourcecode

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Function returns the lines of a function without comments, from a file or a folder.
func Function(place, name string) ([]string, error) {
	files := []string{place}
	if !strings.HasSuffix(place, ".go") {
		files, _ = filepath.Glob(filepath.Join(place, "*.go"))
		files = slices.DeleteFunc(files, func(file string) bool { return strings.HasSuffix(file, "_test.go") })
	}
	for _, file := range files {
		declared, err := ReadDeclarations(file, nil, 0)
		if err != nil {
			return nil, err
		}
		for _, d := range declared {
			if d.Kind == token.FUNC && d.Name() == name {
				var out bytes.Buffer
				if err := format.Node(&out, d.Positions, d.Syntax); err != nil {
					return nil, err
				}
				return Lines(append(out.Bytes(), '\n')), nil
			}
		}
	}
	return nil, fmt.Errorf("%s has no function %s", place, name)
}

var luaComment = regexp.MustCompile(`(?m)^[ \t]*--.*(\n|\z)|[ \t]+(--.*)?$`)

// WithoutComments removes the comments of a Lua script, or of a Go file, which it also formats. It keeps
// those that go build reads (//go:embed).
func WithoutComments(name string, text []byte) ([]byte, error) {
	if filepath.Ext(name) == ".lua" {
		return luaComment.ReplaceAll(text, nil), nil
	} else if text == nil {
		return nil, nil
	}
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	file.Comments = slices.DeleteFunc(file.Comments, func(c *ast.CommentGroup) bool {
		return !strings.HasPrefix(c.List[0].Text, "//go:")
	})
	var out bytes.Buffer
	err = format.Node(&out, set, file)
	return out.Bytes(), err
}

// Lines splits a text into lines. The last one gets a line feed if it has none.
func Lines(text []byte) []string {
	if len(text) == 0 {
		return nil
	}
	lines := strings.SplitAfter(strings.TrimSuffix(string(text), "\n"), "\n")
	lines[len(lines)-1] += "\n"
	return lines
}

// Select returns the lines that contain one of the texts, and the texts that no line contains. Where such a
// line begins a block, the whole block is selected, or only its first and last line if the text ends in "{"
// or "then". The first and last line of a function are always selected; "…" stands for omitted lines.
// Without texts, Select returns all of the code.
func Select(code, texts []string) (selected, missing []string) {
	if len(texts) == 0 {
		return code, nil
	}
	keep := make([]bool, len(code))
	for _, text := range texts {
		found := false
		for i, line := range code {
			if !strings.Contains(line, text) {
				continue
			}
			found = true
			last := blockEnd(code, i)
			keep[i], keep[last] = true, true
			for j := i; j < last && !strings.HasSuffix(text, "{") && !strings.HasSuffix(text, "then"); j++ {
				keep[j] = true
			}
		}
		if !found {
			missing = append(missing, text)
		}
	}
	for i, line := range code {
		isFunction := strings.HasPrefix(code[0], "func ")
		isFirstOrLast := i == 0 || i == len(code)-1
		switch {
		case keep[i], isFunction && isFirstOrLast:
			selected = append(selected, line)
		case len(selected) > 0 && !strings.HasSuffix(selected[len(selected)-1], "…\n"):
			selected = append(selected, indentation(line)+"…\n")
		}
	}
	for last := len(selected) - 1; last >= 0 && (selected[last] == "…\n" || selected[last] == "\n"); last-- { // at the end of a file
		selected = selected[:last]
	}
	return selected, missing
}

// blockEnd returns the index of the last line of the block that line i begins; i if it begins none.
func blockEnd(code []string, i int) int {
	first, indent := strings.TrimSpace(code[i]), indentation(code[i])
	for j := i + 1; j < len(code); j++ {
		text := strings.TrimSpace(code[j])
		isInside := text == "" || len(indentation(code[j])) > len(indent)
		isCaseOfBlock := isCase(text) && !isCase(first)
		closes := strings.HasPrefix(text, "}") || strings.HasPrefix(text, "end")
		switch {
		case isInside, isCaseOfBlock:
		case j > i+1 && closes:
			return j
		default:
			return j - 1
		}
	}
	return len(code) - 1
}

func isCase(line string) bool { return strings.HasPrefix(line, "case ") || line == "default:" }

func indentation(line string) string { return line[:len(line)-len(strings.TrimLeft(line, " \t"))] }

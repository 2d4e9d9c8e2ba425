package sourcecode

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// DiffFiles returns the changes from one file to another with three lines around each. The names are
// relative to root; a file from that does not exist counts as empty.
func DiffFiles(root, from, to string) (string, error) {
	before, err := os.ReadFile(filepath.Join(root, from))
	if err != nil && !os.IsNotExist(err) {
		return "", err
	}
	after, err := os.ReadFile(filepath.Join(root, to))
	if err != nil {
		return "", err
	}
	head := fmt.Sprintf("--- %s\n+++ %s\n", from, to)
	if before == nil {
		head = fmt.Sprintf("--- (new)\n+++ %s\n", to)
	}
	return head + strings.Join(WithContext(Diff(Lines(before), Lines(after)), 3), ""), nil
}

// DiffFunction returns the changes of a function between two files or folders, without comments. With
// texts, only the lines that Select selects are compared.
func DiffFunction(from, to, function string, texts []string) (string, error) {
	before, err := Function(from, function)
	if err != nil {
		return "", err
	}
	after, err := Function(to, function)
	if err != nil {
		return "", err
	}
	before, missingBefore := Select(before, texts)
	after, missingAfter := Select(after, texts)
	for _, text := range missingAfter {
		if slices.Contains(missingBefore, text) {
			return "", fmt.Errorf("no line of %s has %q", function, text)
		}
	}
	if before[0] != after[0] { // the signatures differ, and are not what the diff is about
		before, after = body(before), body(after)
	}
	diff := Diff(before, after)
	if len(texts) == 0 {
		diff = WithContext(diff, 1)
	}
	return strings.Join(diff, ""), nil
}

// body returns a function without its first and last line, and without the marks of omitted lines.
func body(function []string) []string {
	return slices.DeleteFunc(function[1:len(function)-1], func(line string) bool { return strings.TrimSpace(line) == "…" })
}

// Diff marks every line with "- ", "+ " or two spaces, by a longest common subsequence.
func Diff(before, after []string) []string {
	common := make([][]int, len(before)+1) // lengths for the rest of both, from line i and line j
	for i := range common {
		common[i] = make([]int, len(after)+1)
	}
	for i := len(before) - 1; i >= 0; i-- {
		for j := len(after) - 1; j >= 0; j-- {
			if before[i] == after[j] {
				common[i][j] = common[i+1][j+1] + 1
			} else {
				common[i][j] = max(common[i+1][j], common[i][j+1])
			}
		}
	}
	var out []string
	i, j := 0, 0
	for i < len(before) || j < len(after) {
		bothRemain := i < len(before) && j < len(after)
		removalKeepsMost := bothRemain && common[i+1][j] >= common[i][j+1]
		switch {
		case bothRemain && before[i] == after[j]:
			out = append(out, "  "+before[i])
			i, j = i+1, j+1
		case j == len(after) || removalKeepsMost:
			out = append(out, "- "+before[i])
			i++
		default:
			out = append(out, "+ "+after[j])
			j++
		}
	}
	return out
}

// WithContext keeps the first line of a diff, the changed lines, and n lines around each of them; "  …"
// stands for omitted lines. It returns nil if nothing has changed.
func WithContext(diff []string, n int) []string {
	keep := make([]bool, len(diff))
	changed := func(line string) bool { return line[0] != ' ' }
	if !slices.ContainsFunc(diff, changed) {
		return nil
	}
	keep[0] = true
	for i, line := range diff {
		if changed(line) {
			for k := max(0, i-n); k <= min(len(diff)-1, i+n); k++ {
				keep[k] = true
			}
		}
	}
	var out []string
	for i, line := range diff {
		switch {
		case keep[i]:
			out = append(out, line)
		case keep[i-1]:
			out = append(out, "  …\n")
		}
	}
	return out
}

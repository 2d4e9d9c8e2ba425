package markdown

import "strings"

// Diff returns a diff as a code block whose lines fit the screen. Each line begins with a mark and a space.
func Diff(diff string) string {
	folded := ""
	for line := range strings.Lines(diff) {
		folded += foldLine(expandTabs(line), 2)
	}
	return Fence("diff", folded)
}

// FoldCode breaks the long lines in the code blocks of a Markdown text.
func FoldCode(markdown string) (folded string) {
	code := false
	for line := range strings.Lines(markdown) {
		if strings.HasPrefix(line, "```") {
			code = !code
		} else if code {
			line = foldLine(expandTabs(line), 0)
		}
		folded += line
	}
	return folded
}

func expandTabs(line string) string { return strings.ReplaceAll(line, "\t", "  ") }

// foldLine breaks a line of code that is too long for the screen. The mark of a diff takes its first n
// bytes and is repeated on each new line.
func foldLine(line string, n int) string {
	const width = Width - 4
	if len(line) <= width {
		return line
	}
	indent := len(line[n:]) - len(strings.TrimLeft(line[n:], " "))
	at := strings.LastIndex(line[:width], ", ") + 1 // Go inserts no semicolon after a comma
	if at <= n+indent+4 {
		at = strings.LastIndex(line[:width], " ")
	}
	if at <= n+indent+4 { // the line begins with one long word
		return line
	}
	rest := line[:n] + strings.Repeat(" ", indent+4) + line[at+1:]
	return strings.TrimRight(line[:at], " ") + "\n" + foldLine(rest, n)
}

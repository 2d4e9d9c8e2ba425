package markdown

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/terminal"
)

// Colours says whether a text gets the colours of a terminal.
type Colours bool

// ForFile returns the colours for out: none unless it is a terminal that accepts escape codes, and none with NO_COLOR.
func ForFile(out *os.File) Colours {
	return Colours(terminal.IsTerminal(out) && terminal.AcceptsEscapeCodes() && os.Getenv("NO_COLOR") == "")
}

const (
	bold  = "1"
	red   = "31"
	green = "32"
	dim   = "2"
)

func (c Colours) with(code, text string) string {
	if !c || text == "" {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// verdictPattern matches a verdict with these words. "holds" is one only in a cell of its own, and not in a sentence.
func verdictPattern(holds, broken string) *regexp.Regexp {
	return regexp.MustCompile(fmt.Sprintf(`(?m)(?:^ *|  |: |：)(%s)(?: %s| –|\*|:|：|  | *$)|(?:^|\PL)(%[2]s)(?:$|\PL)`, holds, broken))
}

// Verdicts colours the verdicts in a line, which is in the language of the output.
func (c Colours) Verdicts(line string) string {
	if !c {
		return line
	}
	pattern, done := verdictPattern(drawing.HoldsWord(), drawing.BrokenWord()), ""
	for {
		found := pattern.FindStringSubmatchIndex(line)
		if found == nil {
			return done + line
		}
		code, start, end := green, found[2], found[3]
		if start < 0 {
			code, start, end = red, found[4], found[5]
		}
		done += line[:start] + c.with(code, line[start:end])
		line = line[end:]
	}
}

// code colours a line of a code block; fence is the line that begins the block.
func (c Colours) code(line, fence string) string {
	switch {
	case fence == "```diff" && strings.HasPrefix(line, "-"):
		return c.with(red, line)
	case fence == "```diff" && strings.HasPrefix(line, "+"):
		return c.with(green, line)
	case fence == "```diff":
		return c.with(dim, line)
	case fence == "```go", fence == "```lua":
		return line
	}
	if at := strings.Index(line, "<-"); at >= 0 && fence == "```text" {
		return line[:at] + c.with(red, line[at:])
	}
	return c.Verdicts(line)
}

// Writer returns a writer that colours the verdicts in whole lines and passes them to out.
func (c Colours) Writer(out io.Writer) io.Writer { return verdictWriter{out, c} }

type verdictWriter struct {
	io.Writer
	colours Colours
}

func (w verdictWriter) Write(text []byte) (int, error) {
	var coloured strings.Builder
	for line := range strings.Lines(string(text)) {
		coloured.WriteString(w.colours.Verdicts(line))
	}
	_, err := io.WriteString(w.Writer, coloured.String())
	return len(text), err
}

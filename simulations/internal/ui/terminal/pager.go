// Package terminal knows the user's terminal. Pager shows long output one screen at a time, size_*.go find the size of
// the screen, and console.go finds out whether a file is a terminal that accepts escape codes.
package terminal

import (
	"bufio"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/ui/drawing"
)

// Pager passes text on to a terminal and pauses when the screen is full. After q, it discards the rest.
type Pager struct {
	Out           io.Writer
	In            *bufio.Reader
	Columns, Rows int
	Prompt        string // takes one line

	Lines int    // since the last pause
	line  string // that has not ended yet
	ended bool
}

// escape matches what changes colours, and takes no columns.
var escape = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// Write pauses between two paragraphs if the second one does not fit the lower half of the screen. A paragraph of one
// line may be a heading, so it moves to the next screen with the paragraph after it. Write never fails after q, so that
// a command ends with its own exit status.
func (p *Pager) Write(text []byte) (int, error) {
	paragraphs := strings.SplitAfter(string(text), "\n\n")
	paragraphs = slices.DeleteFunc(paragraphs, func(paragraph string) bool { return paragraph == "" })
	for i, paragraph := range paragraphs {
		together, start := paragraph, p.Lines
		if i+1 < len(paragraphs) && isOneLine(paragraph) && !isOneLine(paragraphs[i+1]) {
			together, start = paragraph+paragraphs[i+1], p.Lines+strings.Count(paragraph, "\n")
		}
		if p.line == "" && start > p.Rows/2 && !p.Fits(together) {
			p.Pause()
		}
		if err := p.writeLines(paragraph); err != nil {
			return 0, err
		}
	}
	return len(text), nil
}

func isOneLine(paragraph string) bool { return !strings.Contains(strings.TrimSpace(paragraph), "\n") }

func (p *Pager) writeLines(text string) error {
	for line := range strings.Lines(text) {
		if p.line == "" && p.Lines >= p.Rows-1 {
			if line == "\n" { // it could be all that the next screen shows
				continue
			}
			p.Pause()
		}
		if p.ended {
			break
		}
		if _, err := io.WriteString(p.Out, line); err != nil {
			return err
		}
		p.count(line)
	}
	return nil
}

// count follows the cursor. A line that is too long for the terminal takes several.
func (p *Pager) count(text string) {
	p.line += text
	if line, ends := strings.CutSuffix(p.line, "\n"); ends {
		width := drawing.Width(escape.ReplaceAllString(line, ""))
		p.Lines += 1 + max(0, width-1)/max(1, p.Columns)
		p.line = ""
	}
}

// Fits reports whether the rest of the screen has room for a text.
func (p *Pager) Fits(text string) bool {
	return p.Lines+strings.Count(strings.TrimSpace(text), "\n")+1 < p.Rows
}

// Ended reports whether the reader has ended the output.
func (p *Pager) Ended() bool { return p.ended }

// Pause waits for Enter, unless it has just done that. Any other answer, and the end of the input, end the output.
func (p *Pager) Pause() {
	if p.Lines > 0 {
		p.Confirm(p.Prompt, "")
	}
}

// Confirm shows a prompt of one line, and ends the output unless the reader types want, in upper or lower case.
func (p *Pager) Confirm(prompt, want string) {
	if p.ended {
		return
	}
	fmt.Fprint(p.Out, prompt)
	answer, err := p.In.ReadString('\n')
	p.ended = err != nil || !strings.EqualFold(strings.TrimSpace(answer), want)
	if err == nil && AcceptsEscapeCodes() {
		fmt.Fprint(p.Out, "\x1b[A\r\x1b[K") // replaces the prompt, which Enter has left
	}
	p.Lines = 0
}

package lab

import (
	"fmt"
	"strings"
	"time"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
)

const (
	clearLine = "\r\x1b[K"
	cutLine   = "\x1b[?7l%s\x1b[?7h" // a terminal with fewer columns does not wrap it
)

// showProgress replaces the last line of the terminal, if there is one, in the language of the output. An empty text
// removes it.
func (l *Lab) showProgress(format string, args ...any) {
	if l.Progress == nil {
		return
	}
	text := strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " ")
	if sentence, unfinished := strings.CutSuffix(text, " …"); unfinished {
		text = translate.Text(sentence) + " …"
	}
	text = firstColumns(text, markdown.Width-1)
	if text != "" {
		text = fmt.Sprintf(cutLine, text)
	}
	l.progressShown = text != ""
	fmt.Fprint(l.Progress, clearLine+text)
}

const slowBuild = "Go is compiling the lock and its modules: a minute or two the first time."

// explainSlowBuild prints a notice after some seconds, unless the caller stops the timer.
func (l *Lab) explainSlowBuild() *time.Timer {
	text := translate.Text(slowBuild)
	if l.Progress != nil {
		text = clearLine + text
	}
	return time.AfterFunc(8*time.Second, func() {
		if l.Notices != nil {
			fmt.Fprintln(l.Notices, text)
		}
	})
}

// firstColumns returns a text that takes at most so many columns. It ends in "…" if something is missing.
func firstColumns(text string, columns int) string {
	if drawing.Width(text) <= columns {
		return text
	}
	shorter := []rune(text)
	for drawing.Width(string(shorter)) >= columns {
		shorter = shorter[:len(shorter)-1]
	}
	return string(shorter) + "…"
}

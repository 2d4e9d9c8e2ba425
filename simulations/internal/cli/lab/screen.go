package lab

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/internal/ui/terminal"
)

// prepareScreen says what the command is doing until it prints something. If a person reads the output and can
// type, it also pauses after each screen.
func (l *Lab) prepareScreen(c commands.Command) {
	if c.Busy != "" {
		l.showBusy(i18n.Lookup(c.Busy))
	}
	if !c.OwnScreen && l.interactive() {
		columns, rows := terminal.Size(l.Out.(*os.File))
		l.pager = &terminal.Pager{Out: l.Out, In: bufio.NewReader(l.In), Columns: columns, Rows: rows, Prompt: i18n.Text(prompt)}
		l.Out = l.pager
	}
	l.Out = progressCleaner{l.Out, l}
}

const prompt = "Press Enter to continue, or q and Enter to quit. "

// pause waits for a reader at a terminal. The prompt needs the place of the progress line.
func (l *Lab) pause() {
	if l.progressShown {
		l.showProgress("")
	}
	if l.pager != nil {
		l.pager.Pause()
	}
}

// hasQuit reports whether the reader has ended the output at a prompt.
func (l *Lab) hasQuit() bool { return l.pager != nil && l.pager.Ended() }

// progressCleaner removes the progress line before it passes a text on.
type progressCleaner struct {
	io.Writer
	lab *Lab
}

func (c progressCleaner) Write(text []byte) (int, error) {
	if c.lab.progressShown {
		c.lab.showProgress("")
	}
	return c.Writer.Write(text)
}

// acceptsEscapeCodes reports whether out is a terminal that can move its cursor and erase text.
func acceptsEscapeCodes(out io.Writer) bool { return isTerminal(out) && terminal.AcceptsEscapeCodes() }

const (
	clearLine = "\r\x1b[K"
	cutLine   = "\x1b[?7l%s\x1b[?7h" // a terminal with fewer columns does not wrap it
)

// showProgress replaces the last line of the terminal, if there is one. An empty text removes it.
func (l *Lab) showProgress(text string) {
	if l.Progress == nil {
		return
	}
	text = firstColumns(strings.Join(strings.Fields(text), " "), markdown.Width-1)
	if text != "" {
		text = fmt.Sprintf(cutLine, text)
	}
	l.progressShown = text != ""
	fmt.Fprint(l.Progress, clearLine+text)
}

// showBusy shows what the lab is doing in the progress line.
func (l *Lab) showBusy(doing string) { l.showProgress(doing + " …") }

const (
	downloading   = "Downloading module %d: %s"
	compiling     = "Compiling package %d of %d"
	compilingLock = "Compiling the lock: package %d of %d"

	noticeInterval = 8 * time.Second
)

// showingBuilds returns a context in which a slow build shows how much is done. It is for one build at a time.
func (l *Lab) showingBuilds(ctx context.Context) context.Context {
	return gobuild.WithProgress(ctx, l.buildReporter())
}

// buildReporter returns a function that shows the progress of a build.
func (l *Lab) buildReporter() func(gobuild.Progress) {
	notice := l.noticer()
	return func(p gobuild.Progress) {
		text := i18n.Sprintf(compiling, p.Number, p.Total)
		if p.Module != "" {
			text = i18n.Sprintf(downloading, p.Number, p.Module)
		} else if p.OfLock {
			text = i18n.Sprintf(compilingLock, p.Number, p.Total)
		}
		if p.Number == 0 {
			l.showProgress("")
		} else {
			notice(text)
		}
	}
}

// noticer returns a function that shows what the lab is doing: in the progress line, or without a terminal now and then in a
// line of its own.
func (l *Lab) noticer() func(text string) {
	last := time.Now()
	return func(text string) {
		switch {
		case l.Progress != nil:
			l.showBusy(text)
		case l.Notices != nil && time.Since(last) >= noticeInterval:
			fmt.Fprintln(l.Notices, text)
			last = time.Now()
		}
	}
}

// warn prints a paragraph at once. It stays above the progress line.
func (l *Lab) warn(text string) {
	l.showProgress("")
	if out := cmp.Or(l.Progress, l.Notices); out != nil {
		fmt.Fprint(out, markdown.Wrap(text))
	}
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

package lab

import (
	"bufio"
	"io"
	"os"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/terminal"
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

const prompt = "Enter continues; q and Enter quits. "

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

package lab

import (
	"io"
	"time"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/i18n"
)

// timeLimit is for commands that take seconds. It allows for a slow machine, and for races on a server, which run in
// real time.
const timeLimit = 10 * time.Minute

// limitTime calls l.Hangs if the command is not stopped in time.
func (l *Lab) limitTime(c commands.Command) (stop func()) {
	if l.Hangs == nil || c.Endless {
		return func() {}
	}
	timer := time.AfterFunc(timeLimit, func() {
		l.Hangs(i18n.Sprintf("%s was stopped after %d minutes. A lock may contain an endless loop.", c.Name, int(timeLimit.Minutes())))
	})
	in := l.In
	l.In = patientReader{in, timer}
	return func() {
		timer.Stop()
		l.In = in
	}
}

// patientReader gives the command its whole time again after each input, because a person may read for hours.
type patientReader struct {
	io.Reader
	timer *time.Timer
}

func (r patientReader) Read(p []byte) (int, error) {
	r.timer.Stop()
	defer r.timer.Reset(timeLimit)
	return r.Reader.Read(p)
}

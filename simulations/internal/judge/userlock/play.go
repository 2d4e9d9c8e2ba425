package userlock

import (
	"context"
	"io"

	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/password"
)

// Play runs the game with this lock in a child process. Judged explains why the lock cannot be played, or
// how it ended the process; otherwise it is empty.
func (l Lock) Play(ctx context.Context, root string, in io.Reader, out io.Writer, terminal bool) (game.End, findings.Judged, error) {
	built, err := l.build(ctx, root)
	if err != nil {
		judged, err := refused(err)
		return 0, judged, err
	}
	defer built.remove()
	request := l.request()
	request.Play = "pipe"
	if terminal {
		request.Play = "terminal"
	}
	child, err := built.command(ctx, request)
	if err != nil {
		return 0, findings.Judged{}, err
	}
	var stderr headTailBuffer
	maskedOut, maskedErr := &password.Writer{To: out}, &password.Writer{To: &stderr}
	child.Stdin, child.Stdout, child.Stderr = in, maskedOut, maskedErr
	if err := run(child, maskedOut, maskedErr); err != nil {
		return 0, findings.Judged{}, err
	}
	report, r, err := built.read()
	if err != nil {
		return 0, findings.Judged{}, err
	}
	if r.Game != nil {
		return *r.Game, findings.Judged{}, nil
	}
	printed, exit := built.explainExit(report.Ending, stderr.String())
	judged := findings.Judged{Printed: printed}
	judged.ProcessEnded(exit)
	return 0, judged.Printable(), nil
}

package userlock

import (
	"cmp"
	"context"
	"io"
	"os"
	"strconv"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/judge/parent"
	"redislocklab/simulations/internal/judge/standin"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

// Play runs the game with this lock in a child process. Judged explains why the lock cannot be played, or
// how it ended the process; otherwise it is empty.
func (l Lock) Play(ctx context.Context, root string, in io.Reader, out io.Writer, terminal bool) (game.End, Judged, error) {
	built, err := l.build(ctx, root)
	if err != nil {
		judged, err := refused(err)
		return 0, judged, err
	}
	defer built.remove()
	request := request{Lock: l, Play: "pipe"}
	if terminal {
		request.Play = "terminal"
	}
	child, err := built.command(ctx, request)
	if err != nil {
		return 0, Judged{}, err
	}
	var stderr headTailBuffer
	child.Stdin, child.Stdout, child.Stderr = in, out, &stderr
	if err := run(child); err != nil {
		return 0, Judged{}, err
	}
	report, r, err := built.read()
	if err != nil {
		return 0, Judged{}, err
	}
	if r.Game != nil {
		return *r.Game, Judged{}, nil
	}
	printed, exit := built.explainExit(report.Ending, stderr.String())
	judged := Judged{Printed: printed}
	judged.processEnded(exit)
	return 0, judged.printable(), nil
}

// playGame runs in the child process.
func (s *session) playGame() game.End {
	out := os.Stdout
	os.Stdout = os.Stderr // what the lock prints must not reach the terminal
	go func() {           // a player may think for a long time
		for range time.Tick(time.Second) {
			standin.Heart.Add(1)
		}
	}()
	s.examine()
	if s.RealTime != "" {
		parent.End(parent.Ending{Kind: parent.Refused, Reason: s.whyNoSchedules()})
	}
	commands.CallWith(cmp.Or(os.Getenv(commands.CallerVariable), "make"))
	g := game.Game{
		T: s.t, Levels: []locks.Subject{s.subject}, Bounds: s.Bounds,
		In: os.Stdin, Out: out, Terminal: s.Play == "terminal",
		DescribeReplay: func(_ locks.Subject, schedule string, promises []oracle.Invariant) string {
			actors := ""
			if n := s.Bounds.Actors; n != 0 && n != explorer.ActorsIn(schedule) {
				actors = strconv.Itoa(n)
			}
			return commands.Fold(80, i18n.Text("Again:    "), commands.Make("replay-lock", s.argument(), schedule, commands.List(promises), actors)) + "\n"
		},
	}
	return g.Play()
}

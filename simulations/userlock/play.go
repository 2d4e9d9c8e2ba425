package userlock

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strconv"
	"time"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/foreign/standin"
	"redislocklab/simulations/game"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/translate"
)

// Play runs the game with this lock in a child process. Judged explains why the lock cannot be played, or
// how it ended the process; otherwise it is empty.
func (l Lock) Play(ctx context.Context, root string, in io.Reader, out io.Writer, terminal bool) (game.End, Judged, error) {
	program, err := l.build(ctx, root)
	if err != nil {
		judged, err := refused(err)
		return 0, judged.printable(), err
	}
	defer program.remove()
	request := request{Lock: l, Play: "pipe"}
	if terminal {
		request.Play = "terminal"
	}
	child, err := program.command(ctx, request)
	if err != nil {
		return 0, Judged{}, err
	}
	var stderr headTailBuffer
	child.Stdin, child.Stdout, child.Stderr = in, out, &stderr
	if err := run(child); err != nil {
		return 0, Judged{}, err
	}
	if end := child.ProcessState.ExitCode() - gameExit; end >= 0 {
		return game.End(end), Judged{}, nil
	}
	var judged Judged
	judged.Printed, judged.Reason, judged.Crash = program.explainExit(stderr.String())
	return 0, judged.printable(), nil
}

// gameExit is added to the exit status of a child process whose game has ended.
const gameExit = 100

// playGame runs in the child process.
func (s *session) playGame() game.End {
	out := os.Stdout
	os.Stdout = os.Stderr // what the lock prints must not reach the terminal
	go func() {           // a player may think for a long time
		for range time.Tick(time.Second) {
			standin.Heart.Add(1)
		}
	}()
	if s.examine(); s.RealTime != "" {
		fmt.Fprintf(os.Stderr, "\n%s%s, so its schedules cannot be simulated\n", standin.Refused, s.RealTime)
		os.Exit(1)
	}
	translate.Use(os.Getenv("LAB_LANG"))
	commands.CallWith(cmp.Or(os.Getenv(commands.CallerVariable), "make"))
	g := game.Game{
		T: s.t, Levels: []locks.Subject{s.subject}, Bounds: s.Bounds,
		In: os.Stdin, Out: out, Terminal: s.Play == "terminal",
		DescribeReplay: func(_ locks.Subject, schedule string, promises []judge.Invariant) string {
			actors := ""
			if n := s.Bounds.Actors; n != 0 && n != explorer.ActorsIn(schedule) {
				actors = strconv.Itoa(n)
			}
			return commands.Fold(80, "Again:    ", commands.Make("replay-lock", s.argument(), schedule, commands.List(promises), actors)) + "\n"
		},
	}
	return g.Play()
}

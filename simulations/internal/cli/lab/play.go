package lab

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/locks"
)

// play starts the game on a lock, and continues with the next locks. Without MOVES, the player types them.
func (l *Lab) play(args arguments) error {
	args.stage, args.faults = cmp.Or(args.stage, "1"), cmp.Or(args.faults, "1")
	subject, bounds, err := parseExploration(args)
	if err != nil {
		return err
	}
	bounds.Check, err = parsePromises(args.promises)
	if err != nil {
		return err
	}
	levels := slices.Concat(simulations.Stages(), articles.Subjects())
	if first := slices.IndexFunc(levels, func(s locks.Subject) bool { return s.Name == subject.Name }); first >= 0 {
		levels = levels[first:]
	} else { // a lock beyond the stages has no next one
		levels = []locks.Subject{subject}
	}
	g := &game.Game{
		T: l.T, Levels: levels, Bounds: bounds,
		In: l.moves(args.moves), Out: l.colours.Writer(l.Out), Terminal: l.interactive() && args.moves == "",
		DescribeReplay: func(s locks.Subject, schedule string, promises []oracle.Invariant) string {
			return replayAndPicture(s, bounds, schedule, promises)
		},
	}
	return l.endGame(g.Play(), args.moves)
}

// endGame returns the exit status of a game with these moves. make prints an error message for it, which is
// explained, or avoided after a game that a person has typed.
func (l *Lab) endGame(end game.End, moves string) error {
	isTyped := moves == "" && isTerminal(l.In)
	typedThroughMake := isTyped && l.fromMake
	if end == game.Won || typedThroughMake {
		return nil
	}
	if isTyped && l.interactive() {
		return exitStatus(end)
	}
	fmt.Fprintln(l.Out, "\n"+i18n.Text("You did not break the lock, so this command exits with an error."))
	return exitStatus(end)
}

// playLock starts the game on a lock of the user.
func (l *Lab) playLock(args arguments) error {
	lock, err := parseLock(args)
	if err != nil {
		return err
	}
	lock.Dir, lock.Together = l.Dir, l.built
	ctx, stop := interruptible()
	defer stop()
	end, judged, err := lock.Play(l.showingBuilds(ctx), l.Root, l.moves(args.moves), l.colours.Writer(l.Out), l.interactive() && args.moves == "")
	switch {
	case ctx.Err() != nil:
		return interrupted
	case err != nil:
		return err
	case !judged.Ran():
		return l.printWithoutRun(lock.Conclude(judged))
	}
	return l.endGame(end, args.moves)
}

// moves returns the input of a game: the moves in the arguments, or what the player types.
func (l *Lab) moves(given string) io.Reader {
	if given != "" {
		return strings.NewReader(given + "\n")
	}
	return l.In
}

// replayAndPicture says how to repeat a run of the game, and how to see it as a picture. promises is nil for those
// of the lock; the pictures show only runs that break one of them, with as many processes as the schedule implies.
func replayAndPicture(s locks.Subject, bounds explorer.Bounds, schedule string, promises []oracle.Invariant) string {
	text := commands.Fold(markdown.Width, i18n.Text("Again:    "), replayCommand(s, bounds, schedule, commands.List(promises))) + "\n"
	if promises != nil || actorsArgument(bounds, schedule) != "" {
		return text
	}
	return text + fmt.Sprintf("%s\n          report/index.html#schedule=%s&lock=%s\n",
		commands.Fold(markdown.Width, i18n.Text("Picture:  "), commands.Make("report", commands.Stage(s.Name), schedule)), schedule, s.Name)
}

// Package lab runs the commands that package commands lists: it runs races, explores locks, judges
// exercises, and prints the results. Start with lab.go, which maps each command to its function. program.go is the
// program of package locklab.
//
// # The course
//
// make next shows a lesson up to its question, then checks the exercise, and then shows the rest of the lesson. It leaves out
// the optional exercises, does not stop at one that is solved, and repeats a part that the reader has quit with q.
//
// When exercise 1 or 2 is solved, make next copies its files to the next one, with the new task at the top. It does
// so only if that exercise is still its starter, and names the files that it replaces or removes. Exercises 4 and 5 keep
// their starters, which have a skeleton, unless the reader asks for the same copy with make carry4 or make carry5.
//
// The task of the last lesson is a test and a fix. seats.go checks both with go test, and next_own.go prints the result.
//
// The reader's place is in the file .bookmark. Without it, make next goes on with the exercises that were changed, or after the
// last lesson that was read. In a git clone, it also says if a starter or a finished stage was edited by mistake.
//
// # Output
//
// In a terminal, long output pauses after each screen. Output to a file or a pipe does not pause.
package lab

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/course/waiters"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/internal/ui/terminal"
	"redislocklab/simulations/locks"
)

// Lab runs one command.
type Lab struct {
	T    *testing.T
	Root string // the folder of the lab's go.mod; "": found when a command needs it
	Dir  string // absolute: the working folder, for the folders of locks; "": Root
	In   io.Reader
	Out  io.Writer

	Progress io.Writer // shows the progress: a terminal, or nil
	Notices  io.Writer // explains long waits, also without a terminal; may be nil
	Language string    // of the output: "zh", or "" for English

	Hangs func(sentence string) // ends the program if a command that takes seconds does not end; nil: there is no time limit

	colours       markdown.Colours
	redis         *realredis.Redis // runs the races; nil: they are simulated
	pager         *terminal.Pager  // pauses after each screen; nil: nobody reads along
	notesLessons  bool             // in the bookmark of make next; tests leave that alone
	fromMake      bool             // make has started the program
	progressShown bool
	built         *userlock.Together // locks that a test has built in advance; else nil

	fakeSeats func(variant string) seatsRun // replaces testSeats in a test; else nil
}

// run has the function of each command.
var run = map[string]func(l *Lab, args arguments) error{
	"next":   (*Lab).next,
	"lesson": (*Lab).lesson,
	"diff":   (*Lab).diff,

	"shop":    (*Lab).shop,
	"payment": shopPage(paymentLesson),
	"job":     shopPage(jobLesson),

	"exercise": (*Lab).exercise,
	"hint":     (*Lab).hint,
	"watch":    (*Lab).watch,
	"compare":  (*Lab).compare,
	"reset":    (*Lab).reset,
	"carry":    (*Lab).carry,
	"progress": (*Lab).progress,

	"race":   (*Lab).race,
	"matrix": (*Lab).matrix,
	"beyond": (*Lab).beyond,
	"report": (*Lab).report,

	"explore": (*Lab).explore,
	"replay":  (*Lab).replay,
	"growth":  (*Lab).growth,
	"play":    (*Lab).play,

	"judge":       (*Lab).judge,
	"replay-lock": (*Lab).replayLock,
	"play-lock":   (*Lab).playLock,
	"report-lock": (*Lab).reportLock,

	"docs":            (*Lab).updateDocs,
	"docs-check":      (*Lab).checkDocs,
	"exercises-check": (*Lab).checkExercises,
}

// couldNotRun is what the program prints if a run has failed the test that it is part of.
const couldNotRun = "a race could not run; go test ./simulations shows why"

// exitStatus ends a command that has printed everything already.
type exitStatus int

func (e exitStatus) Error() string { return fmt.Sprintf("exit status %d", int(e)) }

// Run runs the command that args name.
func (l *Lab) Run(args []string, colours markdown.Colours) error {
	l.colours = colours
	i18n.Use(l.Language)
	defer func(out io.Writer) { l.Out = out }(l.Out) // prepareScreen replaces it
	if len(args) == 0 || args[0] == "help" || args[0] == "help-more" {
		l.prepareScreen(commands.Command{})
		_, err := fmt.Fprintln(l.Out, usage())
		return err
	}
	command, values, err := commands.Parse(args)
	if err != nil {
		return fmt.Errorf("%s\n\n%w", usage(), err)
	}
	if err := l.findSource(command.Source); err != nil {
		return err
	}
	defer l.limitTime(command)()
	named := nameArguments(command, values)
	named.runVariable = commands.RunVariable(args)
	command.OwnScreen = command.OwnScreen || named.format == "json" // the prompt of a pager would be part of the object
	l.prepareScreen(command)
	err = run[command.Name](l, named)
	if l.progressShown {
		l.showProgress("")
	}
	return err
}

// findSource returns an error if the lab's source code is not here, or if the command would change the module cache.
func (l *Lab) findSource(need commands.Source) error {
	if need == commands.NoSource {
		return nil
	}
	if l.Root == "" {
		root, err := sourcecode.Find(l.Dir)
		if err != nil {
			return err
		}
		l.Root = root
	}
	if need == commands.Clone && sourcecode.InModuleCache(l.Root) {
		return i18n.Errorf(needsClone)
	}
	return nil
}

const needsClone = "this command changes the lab's files, so run it in a clone of the repository"

// path returns the path of a file of the lab, given from Root, for a user in the working folder.
func (l *Lab) path(name string) string {
	return sourcecode.Relative(cmp.Or(l.Dir, l.Root), filepath.Join(l.Root, filepath.FromSlash(name)))
}

// print prints Markdown.
func (l *Lab) print(text string) error {
	_, err := io.WriteString(l.Out, markdown.Render(commands.ForCaller(text), l.colours))
	return err
}

// interactive reports whether a person reads the output and types the input.
func (l *Lab) interactive() bool { return isTerminal(l.In) && isTerminal(l.Out) }

// isTerminal reports whether a reader or a writer is a terminal.
func isTerminal(stream any) bool {
	switch wrapper := stream.(type) {
	case progressCleaner:
		stream = wrapper.Writer
	case patientReader:
		stream = wrapper.Reader
	}
	file, ok := stream.(*os.File)
	return ok && terminal.IsTerminal(file)
}

// subjects returns all locks that STAGE can name.
func subjects() []locks.Subject { return slices.Concat(beyond.Columns(), articles.Subjects()) }

// playRace runs a race on a lock, both given by name: on the server of REDIS_URL if l.redis is set and can
// run it, or else simulated.
func (l *Lab) playRace(race, subject string) (report.Run, error) {
	scenario, err := simulations.FindScenario(race, beyond.Rows())
	if err != nil {
		return report.Run{}, err
	}
	s, err := simulations.FindSubject(subject, append(subjects(), waiters.Subjects()...))
	if err != nil {
		return report.Run{}, err
	}
	if l.redis != nil && l.redis.CanPlay(scenario, s) == nil {
		l.showBusy(i18n.Sprintf("%s on %s", race, s.Name))
		defer l.showProgress("")
		played, err := realredis.Play(l.T, scenario, s, realredis.Lease(scenario), *l.redis)
		return report.OfRace(scenario, s, played), err
	}
	return report.OfRace(scenario, s, simulations.Play(l.T, scenario, s)), nil
}

// timeLimit is for commands that take seconds. It allows for a slow machine, and for races on a server, which run in
// real time.
const timeLimit = 10 * time.Minute

// limitTime calls l.Hangs if the command is not stopped in time.
func (l *Lab) limitTime(c commands.Command) (stop func()) {
	if l.Hangs == nil || c.Endless {
		return func() {}
	}
	timer := time.AfterFunc(timeLimit, func() {
		l.Hangs(i18n.Sprintf("%s was stopped after %d minutes. A lock may contain an infinite loop.", c.Name, int(timeLimit.Minutes())))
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

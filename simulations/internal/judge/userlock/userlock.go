package userlock

import (
	"cmp"
	"context"
	"os"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/parent"
	"redislocklab/simulations/internal/judge/standin"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
)

// Lock says which lock to judge, and how.
type Lock struct {
	Folder   string // from Dir, or absolute
	Program  string // the command that starts a lock in another language, instead of Folder
	Dir      string // absolute: the folder in which the user types commands; "": the root of the repository
	Bounds   explorer.Bounds
	For      time.Duration // time limit of the exploration; 0: none. Unlike Bounds.MaxCommands, it makes the verdict depend on the machine's speed
	Length   int           // of the longest sequence of calls, such as DefaultLength; 0: try none
	Race     string        // judge only this race
	Schedule string        // replay only this schedule, or this sequence of calls
	Offline  bool          // do not use the server of REDIS_URL

	StopsEarly bool // skip the remaining explorations as soon as a violation has shown two holders, or an unprotected one

	Constructor string // the function that returns a lock; "": New, or Subject; "Buy": a handler of the ticket shop
	Test        string // the name of the test of this program that calls Judge, for a lock that cannot be built separately

	Files     Files         // replace the Go files and scripts in the folder; nil: use those
	Checklist *Checklist    // judge only this, up to the first step that does not hold; nil: judge everything
	Together  *Together     `json:"-"` // if the lock was built together with others
	Patience  time.Duration // end the child after this CPU time without progress; 0: some seconds
}

// name returns the folder, the command, or the class in Java.
func (l Lock) name() string { return cmp.Or(commands.ProgramName(l.Program), l.Folder) }

// needsBuild is false if the running executable can judge the lock.
func (l Lock) needsBuild() bool { return l.Test == "" && l.Program == "" }

// usesRedisURL reports whether races run on the user's own server.
func (l Lock) usesRedisURL() bool { return os.Getenv("REDIS_URL") != "" && !l.Offline }

// argument returns how the user names the lock in a command.
func (l Lock) argument() string {
	if l.Program != "" {
		return commands.Program(l.Program)
	}
	return l.Folder
}

// Checklist is what an exercise requires of a lock, in this order. Bounds and For do not apply to it.
type Checklist struct {
	SkippedRules []string          // rules of the contract that are not checked; all others come first
	Races        []string          // "misdelete"
	RuleGroups   []RuleGroup       // rules that are checked here instead of at the beginning
	Explorations []explorer.Bounds // every interleaving within these bounds
	LastRaces    []string
	LastRules    []string // rules of the contract that are checked at the end instead of at the beginning
}

// RuleGroup has rules of the contract that are reported as one step.
type RuleGroup struct {
	Name   string
	Rules  []string
	Number int // of the step of an exercise that has these rules, from 1; 0: none
}

// BuildStep is the step that Run reports while it compiles the lock.
const BuildStep = "go build"

// maxStarts limits how often Run starts a child process, because the lock may end it in every step.
const maxStarts = 3

// Run builds the lock and judges it. root is the folder of go.mod. Some times a second, Run passes the
// current step to progress, which may be nil. The result contains everything that is wrong with the lock;
// an error means that the judge could not do its work. Judged.Conclude gives the verdict.
//
// Some things are tried more than once. These are the retries, from the outermost to the innermost:
//
//   - If a program cannot be simulated, Run begins again in real time, once.
//   - If the lock ends the child, Run starts another one for the remaining steps, up to three in all.
//   - If a result may depend on state that a program has kept, independently calls Isolate of package external and runs the step
//     again, until Isolate changes nothing. It has three levels, and each replaces the program's processes earlier.
//   - When a program breaks a promise for the first time, confirm repeats the run once with new processes. If it then holds, the
//     step is isolated.
//   - If an error of a program's own spoils a race or a rule, repeatIfDisturbed repeats the step with new processes, up to twice.
//   - If a watchdog loses its lease in real time, without a fault or in a fixed sequence, serverStep runs the race once more,
//     because the lock may have been late.
//   - If the lab itself is late in real time, or a run misses a premise of its race, realredis.Play begins the run again. After
//     three tries, it is not judged.
func (l Lock) Run(ctx context.Context, root string, progress func(Finding)) (Judged, error) {
	if progress == nil {
		progress = func(Finding) {}
	}

	// Build the lock together with the judge.
	progress(Finding{Step: l.firstStep()})
	built, err := l.build(ctx, root)
	if err != nil {
		return refused(err)
	}
	defer built.remove()

	var all Judged
	request := request{Lock: l}
	for starts := 1; ; starts++ {
		// A child examines the lock, and takes the remaining steps: see allSteps and checklistSteps.
		child, err := built.judge(ctx, request, progress)
		if err != nil {
			return all.printable(), err
		}

		// If a program cannot be simulated, begin again in real time.
		if child.needsRealTime() && request.RealTime == "" {
			all = Judged{}
			request.Remaining, request.RealTime, request.MetLimit = 0, child.ending.Brief, child.ending.Kind == parent.MetLimit
			continue
		}

		// If a later child ends before its first step, no finding is about that end, and those so far remain valid.
		if request.Remaining > 0 && len(child.Findings) == 0 {
			all.endedBeforeFirstStep(child, l)
			return all.printable(), nil
		}
		all.add(child.Judged)
		if child.Remaining == 0 {
			return all.printable(), nil
		}

		// The child has ended in a step. Another one takes the steps after that, if that makes sense.
		canContinue := all.processEnded(child.exit)
		request.Remaining = child.Remaining - 1
		if request.Remaining == 0 || l.Checklist != nil { // a checklist ends at the first step that does not hold
			return all.printable(), nil
		}
		if !canContinue || starts >= maxStarts {
			all.Incomplete = true
			return all.printable(), nil
		}
	}
}

func (l Lock) firstStep() string {
	if l.needsBuild() {
		return i18n.Mark(BuildStep)
	}
	return l.name()
}

func (l Lock) patience() time.Duration {
	switch {
	case l.Patience > 0:
		return l.Patience
	case l.Checklist != nil:
		return standin.UsualPatience
	case l.usesRedisURL(): // races on a server run in real time
		return 2 * time.Minute
	}
	return 3 * time.Second // rules that hang would otherwise take most of the time
}

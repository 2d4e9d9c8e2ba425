package userlock

import (
	"slices"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
)

// nextSteps say what to do about a lock that is not judged. A step may stand above its reason, so it does not refer to it.
var nextSteps = map[cause.Cause]string{
	cause.InvalidOption:  i18n.Mark("Correct the command; simulations/docs/judge-your-lock.md describes its options."),
	cause.NoSource:       i18n.Mark("Set LOCK to the folder of the lock's package, or PROGRAM to its adapter."),
	cause.DoesNotCompile: i18n.Mark("Correct the errors of the compiler, and judge the lock again."),
	cause.SeveralServers: i18n.Mark("To test all but the quorum, write an adapter that gives the lock one server."),
	cause.Mutex: i18n.Mark("Use make judge with the folder of the lock's package. If the mutex belongs to a library, " +
		"run the lock as a program: see \"Other languages\" in simulations/docs/judge-your-lock.md."),
	cause.UnclearKey: i18n.Mark("If the lock has a key that expires with the lease and exists only while the lock is held, name it in Subject.Key. " +
		"Otherwise, test the code that uses the lock with locktest.Explore, which needs no such key."),
	cause.MissingFeature: i18n.Mark("To run the races on a real server, use make judge with its address, such as REDIS_URL=redis://localhost:6379"),
	cause.ProgramRefused: i18n.Mark("Compare the program with the protocol and the adapters in simulations/docs/judge-your-lock.md, and judge it again."),
	cause.EndedElsewhere: i18n.Mark("Look for the cause in the libraries of the lock. If one of them cannot be simulated, " +
		"run the lock as a program: see \"Other languages\" in simulations/docs/judge-your-lock.md."),
	cause.Irreproducible: i18n.Mark("Make the runs repeatable: apart from its tokens, the commands of the lock must not depend on chance, " +
		"on the order of a map, or on earlier runs."),
	cause.Killed: i18n.Mark("Free some memory, or judge the lock with smaller bounds, such as FAULTS=0."),
	cause.RaceUntested: i18n.Mark("With SHOW=all, make judge shows which races are not judged. To get a verdict without them, " +
		"name the promises of the other races in PROMISES."),
	cause.ServerFailed:     i18n.Mark("Check that the server answers and allows the commands of the lock, and judge the lock again when the machine is less busy."),
	cause.SkippedSteps:     i18n.Mark("Find out why the process ends: with SHOW=all RULES=all, make judge lists the steps that have no result."),
	cause.TooManySchedules: i18n.Mark("Run make judge with other bounds: ACTORS, EXPIRIES and FAULTS."),
	cause.OtherPromise:     i18n.Mark("Judge the lock without PROMISES, to see the run that breaks the other promise."),
}

// nextStep returns the advice for a lock that is not judged. It is nil if the reason ends with the adapter to write.
func (c Conclusion) nextStep() []string {
	_, isProgram := commands.CutProgram(c.Argument)
	step, found := nextSteps[c.obstacle]
	switch {
	case isProgram && c.obstacle == cause.UnclearKey: // it has no Subject
		return []string{i18n.Text("To be judged, the lock needs a key that expires with the lease and exists only while the lock is held. " +
			"If it has a mode with such a key, use that in the adapter.")}
	case found:
		return []string{i18n.Lookup(step)}
	case !isProgram && (c.obstacle == cause.NeedsAdapter || slices.Contains(needOwnProcess, c.obstacle)): // see withNextStep
		return nil
	}
	return []string{i18n.Text("Remove the cause, and judge the lock again; simulations/docs/judge-your-lock.md describes what the judge needs.")}
}

package lab

import (
	"errors"
	"fmt"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
)

// race runs one race on one lock. Without names, it lists all races and locks.
func (l *Lab) race(args arguments) error {
	race, lock := args.race, args.stage
	switch {
	case race == "" && lock == "":
		return l.print(racesAndLocks())
	case race == "" || lock == "":
		return i18n.Errorf("RACE or STAGE is missing: %s\n%s lists all races and locks", commands.MakeExample("race"), commands.Make("race"))
	}
	scenario, noRace := simulations.FindScenario(race, beyond.Rows())
	subject, noLock := simulations.FindSubject(lock, subjects())
	server, noServer := realredis.FromEnvironment()
	if err := errors.Join(noRace, noLock, noServer); err != nil {
		return err
	}
	l.redis = server
	where := subject.Name
	if server != nil {
		if err := server.CanPlay(scenario, subject); err != nil {
			return err
		}
		where = i18n.Sprintf("%s, on the server at REDIS_URL", subject.Name)
	}
	run, err := l.playRace(scenario.Name, subject.Name)
	if err != nil {
		return err
	}
	text := runBlock(describeRun(scenario.Name, where, run.Verdict.Word(), run.String()))
	if run.Verdict != verdict.Broken {
		return l.print(text)
	}
	if scenario.Name == "wait-budget" && subject.Name == "article3/block-forever" {
		text += "\n" + paragraphs(i18n.Text("The article's lock has no timeout by design. "+
			"This race gives B one through its context, which the lock ignores."))
	}
	if err := l.print(text + breaksWithError()); err != nil {
		return err
	}
	return exitStatus(1)
}

// breaksWithError explains the message that make prints for the exit status.
func breaksWithError() string {
	return "\n" + i18n.Text("The lock breaks, so this command exits with an error.") + "\n"
}

func racesAndLocks() string {
	text := i18n.Sprintf("To run one race on one lock: %s", commands.MakeExample("race")) + "\n\n"
	for _, s := range beyond.Rows() {
		text += fmt.Sprintf("- %s: %s\n", s.Name, i18n.Lookup(s.What))
	}
	text += "\n" + i18n.Text("STAGE is a number from 1 to 5, or one of these:") + "\n\n"
	var names []string
	for _, s := range subjects()[len(simulations.Stages()):] {
		names = append(names, s.Name)
	}
	return text + strings.Join(names, ", ") + "\n"
}

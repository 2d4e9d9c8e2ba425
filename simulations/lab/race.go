package lab

import (
	"errors"
	"fmt"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/translate"
	"redislocklab/simulations/verdict"
)

// race runs one race on one lock: args are their names. Without names, it lists all races and locks.
func (l *Lab) race(args arguments) error {
	race, lock := args.race, args.stage
	switch {
	case race == "" && lock == "":
		return l.print(racesAndLocks())
	case race == "" || lock == "":
		return errors.New("RACE or STAGE is missing: " + commands.MakeExample("race") + "\n" + commands.Make("race") + " lists all races and locks")
	}
	scenario, noRace := simulations.FindScenario(race, beyond.Rows())
	subject, noLock := simulations.FindSubject(lock, subjects())
	server, noServer := realredis.FromEnvironment()
	if err := errors.Join(noRace, noLock, noServer); err != nil {
		return err
	}
	where := ""
	if l.redis = server; server != nil {
		if err := server.CanPlay(scenario, subject); err != nil {
			return err
		}
		where = ", on the server of REDIS_URL"
	}
	run, err := l.playRace(scenario.Name, subject.Name)
	if err != nil {
		return err
	}
	text := runBlock(fmt.Sprintf("%s on %s%s: %s\n\n%s", scenario.Name, subject.Name, where, run.Verdict, run))
	if run.Verdict != verdict.Broken {
		return l.print(text)
	}
	if err := l.print(text + breaksWithError); err != nil {
		return err
	}
	return exitStatus(1)
}

// breaksWithError explains the message that make prints for the exit status.
const breaksWithError = "\nThe lock breaks, so this command ends with an error.\n"

func racesAndLocks() string {
	text := "One race on one lock: " + commands.MakeExample("race") + "\n\n"
	for _, s := range beyond.Rows() {
		text += fmt.Sprintf("- %s: %s\n", s.Name, translate.Text(s.What))
	}
	text += "\nSTAGE is a number from 1 to 5, or one of these:\n\n"
	var names []string
	for _, s := range subjects()[len(simulations.Stages()):] {
		names = append(names, s.Name)
	}
	return text + strings.Join(names, ", ") + "\n"
}

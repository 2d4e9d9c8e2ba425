package lab

import (
	"context"
	"fmt"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/docgen"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/explorer"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/markdown"
	"redislocklab/simulations/report"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/workshop"
)

func (l *Lab) updateDocs(arguments) error { return l.asMake().documents().Update() }

func (l *Lab) checkDocs(arguments) error { return l.asMake().documents().Check() }

// asMake makes the documents independent of how and where the program was started.
func (l *Lab) asMake() *Lab {
	commands.CallWith("make")
	l.Dir = ""
	return l
}

// documents returns the generator of the documents. It gets the blocks that show what a command prints.
func (l *Lab) documents() *docgen.Generator {
	if l.explored == nil {
		l.explored = map[string]verdict.Report{}
	}
	g := &docgen.Generator{T: l.T, Root: l.Root, Play: l.playAsExpected}
	g.Blocks = map[string]docgen.Block{
		"exercise": {Args: 1, Write: l.exerciseStart},
		"judge":    {Args: 1, Write: l.judgeOutput},
		"play":     {Args: 2, Write: l.gameScreen},

		"exploration":       {Args: 1, Write: func(args []string) (string, error) { return l.exploration(g, args[0]) }},
		"exploration-table": {Write: l.explorationTable},

		"shop-run":    {Args: 2, More: true, Write: l.shopRun},
		"starter-run": {Args: 1, Write: l.starterRun},
		"shop-table":  {Write: l.shopTable},

		"shop-exercises":  {Write: shopExerciseTable},
		"shop-situations": {Write: situationTable},
		"optional-locks":  {Write: optionalLockTable},
	}
	return g
}

// judgeStarter judges the starter of the exercise with that number.
func (l *Lab) judgeStarter(number string) (workshop.Exercise, userlock.Judged, error) {
	e, err := workshop.Find(number)
	if err != nil {
		return e, userlock.Judged{}, err
	}
	files, err := e.Starter(l.Root)
	if err != nil {
		return e, userlock.Judged{}, err
	}
	judged, err := e.Run(context.Background(), l.Root, workshop.Request{Files: files})
	return e, judged, err
}

// starterRun is the run in which the starter of an exercise of the shop fails: args are the number.
func (l *Lab) starterRun(args []string) (string, error) {
	e, judged, err := l.judgeStarter(args[0])
	if err != nil {
		return "", err
	}
	last := judged.Last()
	if last.Step != e.Race || last.Verdict != verdict.Broken {
		return "", unexpectedRun{run: judged.Compiler + last.Message, want: string(verdict.Broken), folders: []string{"simulations/shop"}}
	}
	return markdown.Fence("text", last.Message), nil
}

// exerciseStart is what make exercise3 prints before the reader has changed anything: args are the number.
func (l *Lab) exerciseStart(args []string) (string, error) {
	e, judged, err := l.judgeStarter(args[0])
	if err != nil {
		return "", err
	}
	return markdown.Fence("text", l.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), false)), err
}

// judgeOutput is what make judge prints: args are the folder of the lock.
func (l *Lab) judgeOutput(args []string) (string, error) {
	lock, err := parseLock(arguments{lock: args[0]})
	if err != nil {
		return "", err
	}
	judged, err := l.runLock(lock)
	return markdown.Fence("text", judgeText(lock, judged.Conclude(lock), detail{}, false)), err
}

// exploration is what make explore prints, with a picture.
func (l *Lab) exploration(g *docgen.Generator, lock string) (string, error) {
	subject, bounds, err := parseExploration(arguments{stage: lock})
	if err != nil {
		return "", err
	}
	result := l.exploreOnce(subject, bounds)
	return g.Picture(report.OfExploration(subject, result), markdown.Fence("text", describeExploration(result, subject, bounds)))
}

// explorationTable has the verdict of an exploration for each stage.
func (l *Lab) explorationTable([]string) (string, error) {
	text := i18n.Text("| stage | promises | every interleaving | schedules, or the one that breaks | states |") + "\n|---|---|---|---|---|\n"
	for _, stage := range simulations.Stages() {
		r := l.exploreOnce(stage, explorer.Bounds{})
		schedules, states := drawing.Thousands(r.Schedules), drawing.Thousands(r.States)
		if r.Verdict == verdict.Broken {
			schedules, states = "`"+r.Schedule+"`", ""
		}
		text += fmt.Sprintf("| %s | %s | %s | %s | %s |\n", commands.Stage(stage.Name), checkedPromises(stage), r.Verdict.Word(), schedules, states)
	}
	return text, nil
}

// exploreOnce explores a lock of the lab. Several documents show the same exploration, each in two languages.
// Only a result that holds is used again, because any other has sentences in one language.
func (l *Lab) exploreOnce(subject locks.Subject, bounds explorer.Bounds) verdict.Report {
	key := fmt.Sprintf("%s %#v", subject.Name, bounds)
	if l.explored[key].Verdict != verdict.Holds {
		l.explored[key] = explorer.Explore(l.T, subject, bounds)
	}
	return l.explored[key]
}

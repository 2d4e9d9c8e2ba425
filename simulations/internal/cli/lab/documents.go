package lab

import (
	"context"
	"fmt"
	"path"

	"redislocklab/simulations/internal/cli/docgen"
	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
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
	g := &docgen.Generator{T: l.T, Root: l.Root, Play: l.playAsExpected}
	g.Blocks = map[string]docgen.Block{
		"judge": {Args: 1, Write: l.judgeOutput},

		"shop-run":    {Args: 2, More: true, Write: l.shopRun},
		"starter-run": {Args: 1, Write: l.starterRun},
		"shop-table":  {Write: l.shopTable},

		"shop-exercises": {Write: shopExerciseTable},
		"optional-locks": {Write: optionalLockTable},
	}
	return g
}

// judgeStarter judges the starter of the exercise with that number.
func (l *Lab) judgeStarter(number string) (workshop.Exercise, findings.Judged, error) {
	e, err := workshop.Find(number)
	if err != nil {
		return e, findings.Judged{}, err
	}
	files, err := e.Starter(l.Root)
	if err != nil {
		return e, findings.Judged{}, err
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

// judgeOutput is what make judge prints: args are the folder of the lock.
func (l *Lab) judgeOutput(args []string) (string, error) {
	lock, err := parseLock(arguments{lock: args[0]})
	if err != nil {
		return "", err
	}
	lock.StopsEarly = true
	lock.Offline = true // the manual must not depend on REDIS_URL
	judged, err := l.runLock(lock)
	return markdown.Fence("text", judgeText(lock, lock.Conclude(judged), detail{}, false)), err
}

// shopExerciseTable lists the required exercises of the shop's lesson.
func shopExerciseTable([]string) (string, error) {
	text := i18n.Text("| exercise | symptom |") + "\n|---|---|\n"
	for _, e := range workshop.All() {
		if e.Lesson() == shopLesson && !e.Optional {
			text += fmt.Sprintf("| %d | %s |\n", e.Number, listedTitle(e))
		}
	}
	return text, nil
}

// listedTitle marks an optional handler. The optional locks have a heading of their own.
func listedTitle(e workshop.Exercise) string {
	if e.Optional && e.IsHandler() {
		return i18n.Sprintf("%s (optional)", i18n.Lookup(e.Title))
	}
	return i18n.Lookup(e.Title)
}

// optionalLockTable lists the optional locks with their mistakes. Its links are for a page in simulations/docs.
func optionalLockTable([]string) (string, error) {
	text := i18n.Text("| command | file | bug |") + "\n|---|---|---|\n"
	for _, e := range workshop.Exercises() {
		if e.Optional {
			text += fmt.Sprintf("| `%s` | [%s/%s](../../%s/%[3]s) | %[5]s |\n",
				exerciseCommand(e), path.Base(e.Folder), e.File(), e.Folder, i18n.Lookup(e.Mistake))
		}
	}
	return text, nil
}

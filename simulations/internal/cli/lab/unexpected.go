package lab

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/course/waiters"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/locks"
)

// Readers change a stage to see what happens. The text of a page is then no longer true, so it must not be shown.

// unexpectedRun is the error of a run whose verdict is not the one that a page explains.
type unexpectedRun struct {
	run     string   // with its heading
	want    string   // the verdict
	folders []string // with the code that decides the verdict, from the root
}

func (u unexpectedRun) Error() string { return fmt.Sprintf("expected: %s\n\n%s", u.want, u.run) }

// playAsExpected is playRace for a page. Its error is an unexpectedRun if the verdict is another one than usual.
func (l *Lab) playAsExpected(race, lock string) (report.Run, error) {
	run, err := l.playRace(race, lock)
	if err != nil {
		return run, err
	}
	want := simulations.Expected(run.Race, run.Lock)
	if isExpected(run.Report, want, run.About) {
		return run, nil
	}
	text := describeRun(run.Race, run.Lock, run.Verdict.Word(), run.String())
	unexpected := unexpectedRun{run: text, want: want.Word(), folders: sourceFolders(run.Lock)}
	if want == verdict.Broken {
		unexpected.want += "  " + string(run.About)
	}
	return run, unexpected
}

// checkStage runs all races on a stage with playAsExpected. It does nothing for another name.
func (l *Lab) checkStage(name string) error {
	if _, err := simulations.FindSubject(name, simulations.Stages()); err != nil {
		return nil
	}
	for _, race := range simulations.Scenarios() {
		if _, err := l.playAsExpected(race.Name, name); err != nil {
			return err
		}
	}
	return nil
}

// isExpected reports whether a run has the verdict want, which is "" for any. If it breaks a promise, it must be that one.
func isExpected(r verdict.Report, want verdict.Verdict, promise oracle.Invariant) bool {
	switch want {
	case "":
		return true
	case verdict.Broken:
		return r.Verdict == want && r.Violation.Invariant == promise
	}
	return r.Verdict == want
}

const (
	lessonDoesNotFit = "The code no longer behaves as the lesson describes, so the lesson stops here."
	serverMayDiffer  = "The server at REDIS_URL could also be the cause. If you unset that variable, the races are simulated."
	restoreWithGit   = "You can restore the code with git. This discards your changes to the lock but keeps your exercises:"
	restoreByCopying = "To restore the code, copy %s from the lab's archive again, leaving out its exercises."
)

// showIfUnexpected prints an unexpectedRun with advice, and returns the exit status. It returns other errors as they are.
func (l *Lab) showIfUnexpected(err error) error {
	unexpected, ok := errors.AsType[unexpectedRun](err)
	if !ok {
		return err
	}
	text := runBlock(unexpected.run) + "\n" + markdown.Fence("text", i18n.Text("Expected:")+"  "+unexpected.want+"\n")
	text += "\n" + i18n.Text(lessonDoesNotFit) + "\n\n"
	if l.redis != nil {
		text += i18n.Text(serverMayDiffer) + "\n\n"
	}
	if err := l.print(text + l.howToRestore(unexpected.folders...)); err != nil {
		return err
	}
	return exitStatus(1)
}

// howToRestore says in Markdown how to undo the changes in these folders of the lab.
func (l *Lab) howToRestore(folders ...string) string {
	var paths []string
	commands := ""
	for _, folder := range folders {
		path := l.path(folder)
		paths = append(paths, path)
		argument := strconv.Quote(path)
		if powershell.InUse {
			argument = powershell.Quote(path)
		}
		commands += fmt.Sprintf("git checkout HEAD -- %s \":^*/exercise*\"\n", argument)
	}
	if _, err := os.Stat(filepath.Join(l.Root, ".git")); err != nil {
		return i18n.Sprintf(restoreByCopying, strings.Join(paths, ", ")) + "\n"
	}
	return i18n.Text(restoreWithGit) + "\n\n" + markdown.Fence("sh", commands)
}

// sourceFolders returns the folders whose code decides the verdicts of a lock of the lab.
func sourceFolders(lock string) []string {
	isIn := func(subjects []locks.Subject) bool {
		_, err := simulations.FindSubject(lock, subjects)
		return err == nil
	}
	switch {
	case isIn(beyond.Subjects()):
		return []string{"simulations/beyond/" + lock}
	case isIn(articles.Subjects()):
		return []string{"simulations/articles"}
	case isIn(waiters.Subjects()):
		return []string{"stage3_lua", "simulations/internal/course/waiters"}
	}
	return []string{lock} // a stage
}

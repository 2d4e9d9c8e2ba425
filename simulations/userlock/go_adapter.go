package userlock

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/foreign"
)

// goAdapter returns the absolute path of the Go file that Program names, or "" if Program is a command.
func (l Lock) goAdapter(root string) string {
	path := l.Program
	if filepath.Ext(path) != ".go" {
		return ""
	}
	if rest, found := strings.CutPrefix(path, "~/"); found {
		home, _ := os.UserHomeDir()
		path = filepath.Join(home, rest)
	} else if !filepath.IsAbs(path) {
		path = filepath.Join(cmp.Or(l.Dir, root), path)
	}
	if _, err := os.Stat(path); err != nil && strings.Contains(l.Program, " ") { // such as "go run adapter.go"
		return ""
	}
	return path
}

// buildAdapter builds an adapter in Go once for all processes, and returns the command that starts it.
func (p *program) buildAdapter(ctx context.Context, file string) (command string, err error) {
	source := p.lock
	source.Folder = filepath.Dir(file)
	path, err := source.BuildAdapter(ctx, filepath.Base(file), p.temp)
	if runtime.GOOS == "windows" {
		return path, err
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'", err
}

// nextStep follows the reason why a lock in Go needs an adapter.
const nextStep = "; copy %s to %s, write the calls of your lock into it, and run `%s`"

// withNextStep adds to a reason which adapter to copy, and which command to run. An exercise needs no adapter, and a
// program has one.
func (l Lock) withNextStep(reason, adapter string, source foreign.Lock) string {
	if adapter == "" || l.Checklist != nil || l.Program != "" {
		return reason
	}
	folder := source.Folder
	target := filepath.Join(folder, "lab_adapter.go")
	argument := func(shown func(string) string) string { return commands.Program(shown(target)) }
	if adapter == foreign.PackageAdapter {
		target = filepath.Join(folder, "testdata", "judge", "adapter.go")
		argument = func(shown func(string) string) string { return shown(filepath.Dir(target)) }
	}
	command := commands.Make("judge", argument(source.Relative))
	if root := source.Relative(source.Root); root != "." && strings.HasPrefix(command, "make ") { // in a test of the project
		command = strings.Replace(commands.Make("judge", argument(filepath.ToSlash)), "make", "make -C "+root, 1)
	}
	return reason + fmt.Sprintf(nextStep, source.Relative(filepath.Join(source.Root, adapter)), source.Relative(target), command)
}

// needsProcess matches the reasons why a lock can be judged only in a process of its own.
var needsProcess = regexp.MustCompile(`^the lock opens its own connection|^New starts a goroutine that never ends|` +
	`it seems to serve the whole process$|for something that is not simulated$|^` + registersTwice)

// addNextSteps adds the next step to each reason of a result that a program avoids.
func (l Lock) addNextSteps(j *Judged, source foreign.Lock) {
	add := func(reason *string) {
		if needsProcess.MatchString(*reason) {
			*reason = l.withNextStep(*reason, foreign.ProgramAdapter, source)
		}
	}
	add(&j.Reason)
	for i := range j.Findings {
		add(&j.Findings[i].Reason)
	}
}

const registersTwice = "the lock registers a name in a package that all simulated processes share"

// secondRegistration matches the panic of a library in which the second copy of a package registers the same name.
var secondRegistration = regexp.MustCompile(`(?s)panic: [^\n]*(duplicate|already registered|called twice|redefined|Reuse of|` +
	`multiple registrations|conflicts with).*\nredislocklab/judged/[b-z]\d+/p\d+\.init`)

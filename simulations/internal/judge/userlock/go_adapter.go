package userlock

import (
	"cmp"
	"context"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/gobuild"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/commands"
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
func (p *executable) buildAdapter(ctx context.Context, file string) (command string, err error) {
	source := p.lock
	source.Folder = filepath.Dir(file)
	path, err := source.BuildAdapter(ctx, filepath.Base(file), p.temp)
	if runtime.GOOS == "windows" {
		return `"` + path + `"`, err
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'", err
}

// withNextStep adds to a reason which adapter to copy, and which command to run. An exercise needs no adapter, and a
// program has one.
func (l Lock) withNextStep(reason, adapter string, source gobuild.Lock) string {
	if adapter == "" || l.Checklist != nil || l.Program != "" {
		return reason
	}
	folder := source.Folder
	target := filepath.Join(folder, "lab_adapter.go")
	argument := func(shown func(string) string) string { return commands.Program(shown(target)) }
	if adapter == gobuild.PackageAdapter {
		target = filepath.Join(folder, "testdata", "judge", "adapter.go")
		argument = func(shown func(string) string) string { return shown(filepath.Dir(target)) }
	}
	command := commands.Make("judge", argument(source.Relative))
	if root := source.Relative(source.Root); root != "." && strings.HasPrefix(command, "make ") { // in a test of the project
		command = strings.Replace(commands.Make("judge", argument(filepath.ToSlash)), "make", "make -C "+powershell.QuoteForUser(root), 1)
	}
	return i18n.Sprintf("%s; copy %s to %s, write the calls of your lock into it, and run `%s`",
		reason, printable.ProtectPath(source.Relative(filepath.Join(source.Root, adapter))), printable.ProtectPath(source.Relative(target)), command)
}

// addNextSteps adds the next step to each reason that a program avoids.
func (p *executable) addNextSteps(o *outcome) {
	add := func(why cause.Cause, reason *string) {
		if *reason != "" && slices.Contains(conclusion.NeedOwnProcess, why) {
			*reason = p.named.withNextStep(*reason, gobuild.ProgramAdapter, p.lock)
		}
	}
	add(o.exit.Cause, &o.exit.Reason)
	for i, f := range o.Findings {
		add(f.Cause, &o.Findings[i].Reason)
	}
}

// explainPanic explains the panic of a program in Go. It is the fault of the lock, unless it happens
// in the adapter, or while the program starts or creates the lock.
func (p *executable) explainPanic(dump string) findings.Exit {
	line, _, _ := strings.Cut(dump, "\n")
	goroutines := stacktrace.Parse(dump)
	if len(goroutines) == 0 {
		return p.notInLock(line)
	}
	g := goroutines[0]
	calls := func(method string) bool {
		return slices.ContainsFunc(g.Frames, func(f stacktrace.Frame) bool { return f.Function == "main.(*labHolder)."+method })
	}
	inCall := calls("answer") && !calls("create")
	inUse := g.CreatedBy.File != "" || inCall
	stack := slices.DeleteFunc(slices.Clone(g.Frames), func(f stacktrace.Frame) bool {
		return f.Function == "panic" || strings.HasPrefix(f.Function, "runtime.") || stacktrace.IsGroup(f) || strings.HasSuffix(f.File, "_lab_runner.go")
	})
	ofLock := slices.DeleteFunc(slices.Clone(stack), func(f stacktrace.Frame) bool {
		return path.Base(f.File) == filepath.Base(p.named.Program)
	})
	switch {
	case inUse && len(ofLock) > 0:
		home := path.Dir(ofLock[len(ofLock)-1].File) // of the package that the adapter calls
		inner := slices.IndexFunc(ofLock, func(f stacktrace.Frame) bool { return path.Dir(f.File) == home })
		return findings.Exit{Cause: cause.Fatal, At: p.describe(ofLock[inner]), Detail: line}
	case len(stack) > 0:
		return findings.Exit{Cause: cause.ProgramRefused, Reason: i18n.Sprintf("the adapter fails at %s: %s", p.describe(stack[0]), line)}
	}
	return p.notInLock(line)
}

package lab

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/markdown"
	"redislocklab/simulations/locks"
)

const firstStage = "stage 1 has no previous stage: compare it with simulations/articles/article2_setnx_expire.go"

// change is a part of a stage that diff shows, with its comments.
type change struct {
	file     string
	function string   // if empty, the whole file is compared
	isNew    bool     // the stage before does not have the function
	lines    []string // if set, only the statements that contain these texts are shown
}

// ideas lists the changes that contain the idea of each stage. Their lines must fit the screen without being folded.
var ideas = map[string][]change{
	"stage2_owner_token": {
		{file: "lock.go", function: "TryLock", lines: []string{"rand.Text(", "l.acquire(", "if taken"}},
		{file: "lock.go", function: "acquire"},
		{file: "lock.go", function: "release"},
	},
	"stage3_lua": {
		{file: "lock.go", function: "release"},
		{file: "unlock.lua"},
	},
	"stage4_blocking": {
		{file: "lock.go", function: "wait", isNew: true},
		{file: "subscription.go", function: "sleep", isNew: true},
		{file: "unlock.lua"},
	},
	"stage5_renewal": {
		{file: "extend.lua"},
		{file: "renew.go", function: "startWatchdog", isNew: true},
		{file: "renew.go", function: "renewLoop", isNew: true},
		{file: "renew.go", function: "validUntil", isNew: true},
		{file: "lock.go", function: "Context", isNew: true},
	},
}

// diff prints the changes from the stage before: its idea, or with SHOW=all everything.
func (l *Lab) diff(args arguments) error {
	folder, err := l.stageFolder(args.number)
	if err != nil {
		return err
	}
	show := args.show
	if show != "" && show != "all" {
		return i18n.Errorf("there is no SHOW=%.20s; SHOW=all shows all changes of a stage", show)
	}
	stages := simulations.Stages()
	n := slices.IndexFunc(stages, func(s locks.Subject) bool { return s.Name == folder })
	if n == 0 {
		return i18n.Errorf(firstStage)
	}
	before := stages[n-1].Name
	if show == "all" {
		return l.printAllChanges(before, folder)
	}
	for _, c := range ideas[folder] {
		if err := l.printChange(before, folder, c); err != nil {
			return err
		}
	}
	return l.print(i18n.Sprintf("That is the main idea. To see every change: `%s`", commands.Make("diff", fmt.Sprint(n+1), "all")) + "\n")
}

// printAllChanges prints every source file of a stage that differs in more than its package name, lock.go first.
func (l *Lab) printAllChanges(before, folder string) error {
	files, err := filepath.Glob(filepath.Join(l.Root, folder, "*.*"))
	if err != nil {
		return err
	}
	names := []string{"lock.go"}
	for _, file := range files {
		name := filepath.Base(file)
		if name != "lock.go" && !strings.HasSuffix(name, "_test.go") && !strings.HasSuffix(name, ".md") {
			names = append(names, name)
		}
	}
	for _, name := range names {
		if err := l.printFileChange(before, folder, name); err != nil {
			return err
		}
	}
	return nil
}

// printChange prints how a part of the stage in folder differs from the stage before.
func (l *Lab) printChange(before, folder string, c change) error {
	if c.function == "" {
		return l.printFileChange(before, folder, c.file)
	}
	now, err := c.code(filepath.Join(l.Root, folder))
	if err != nil {
		return err
	}
	var earlier []string
	if !c.isNew {
		if earlier, err = c.code(filepath.Join(l.Root, before)); err != nil {
			return err
		}
	}
	heading := "+++ " + filepath.Join(folder, c.file) + ":" + c.function + "\n"
	return l.print(markdown.Diff(heading + strings.Join(sourcecode.Diff(earlier, now), "")))
}

// code returns the lines of c's function in the folder of a stage.
func (c change) code(folder string) ([]string, error) {
	file := filepath.Join(folder, c.file)
	source, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	text, err := sourcecode.DeclarationText(file, strings.ReplaceAll(string(source), "\r\n", "\n"), c.function)
	if err != nil {
		return nil, err
	}
	code, _ := sourcecode.Select(sourcecode.Lines([]byte(text)), c.lines) // a new statement is missing in the stage before
	return code, nil
}

// printFileChange prints the changes of a file, unless only its package name differs.
func (l *Lab) printFileChange(before, folder, name string) error {
	diff, err := sourcecode.DiffFiles(l.Root, filepath.Join(before, name), filepath.Join(folder, name))
	if err != nil || !changesCode(diff) {
		return err
	}
	return l.print(markdown.Diff(diff))
}

// changesCode reports whether a diff changes more than the package clause.
func changesCode(diff string) bool {
	for line := range strings.Lines(diff) {
		changed := strings.HasPrefix(line, "+ ") || strings.HasPrefix(line, "- ")
		if changed && !strings.HasPrefix(line[2:], "package ") {
			return true
		}
	}
	return false
}

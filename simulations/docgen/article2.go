package docgen

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/locks"
)

// disagrees marks a cell in which the runs contradict the article.
const disagrees = " †"

// Redisson is not part of this module. Its verdicts are those that make peers has saved in this column, and the tests of
// that module count its commands.
const (
	redissonPage     = "simulations/docs/other-libraries.md"
	redissonColumn   = "RLock with watchdog"
	redissonCommands = "3"
)

// article2Comparison is the table at the end of article 2, with the results of runs where a row can be measured.
func (g *Generator) article2Comparison([]string) (string, error) {
	redisson, err := g.savedVerdicts(redissonPage, "<!-- measured languages -->\n", redissonColumn)
	if err != nil {
		return "", err
	}
	setnx, lua := g.articleLock("setnx-expire"), g.articleLock("lua-acquire")
	cell := func(lock locks.Subject, races []string) string { return symbols[g.worstVerdict(lock, races)] }
	measured := func(name string, races ...string) []string {
		ofRedisson := redisson[races[0]]
		if slices.ContainsFunc(races, func(race string) bool { return redisson[race] == broken }) {
			ofRedisson = broken
		}
		return []string{name, cell(setnx, races), ofRedisson, cell(lua, races)}
	}

	release := measured(i18n.Text("Release guarantee: `misdelete`, `gc-pause` (stages 2 and 3)"), safeRelease.races...)
	uniqueToken := cell(g.articleLock("try"), safeRelease.races) // the same script; the tests of articles run lua-acquire itself
	release[3] = i18n.Sprintf("%s with a unique token; %s with the constant one of its demo", uniqueToken, release[3])

	if release[1] != broken {
		return "", errors.New("the runs no longer contradict article 2: correct the README")
	}
	release[1] += disagrees

	return markdownTable([][]string{
		{"", i18n.Text("SETNX with EXPIRE"), "Redisson", "Lua"},
		{i18n.Text("Complexity (not measured)"), i18n.Text("simple"), i18n.Text("simple, with the library"), i18n.Text("higher: you write scripts")},
		measured(i18n.Text("Atomicity: `crash-before-expire` (stage 1)"), atomicAcquisition.races...),
		measured(i18n.Text("Renewal: `overrun` (stage 5)"), renewal.races...),
		release,
		{i18n.Text("Performance: commands to acquire and release"), fmt.Sprint(g.roundTrips(setnx)), redissonCommands, fmt.Sprint(g.roundTrips(lua))},
		{i18n.Text("Dependencies (not measured)"), i18n.Text("a Redis client"), i18n.Text("Redisson, in Java"), i18n.Text("a Redis client")},
		{
			i18n.Text("Suitable for (our conclusion)"), i18n.Text("lessons only") + disagrees,
			i18n.Text("long work, with waiting (stage 5)"), i18n.Text("short work, without waiting (stage 3)"),
		},
		measured(i18n.Text("Error handling: `lost-reply` (stage 4)"), "lost-reply"),
	}), nil
}

func (g *Generator) articleLock(name string) locks.Subject {
	lock, err := simulations.FindSubject(name, articles.Subjects())
	if err != nil {
		g.T.Fatal(err)
	}
	return lock
}

// savedVerdicts returns one column of the table that follows a mark in a page, by race. It has every race.
func (g *Generator) savedVerdicts(page, mark, column string) (map[string]string, error) {
	text, err := readText(filepath.Join(g.Root, filepath.FromSlash(page)))
	if err != nil {
		return nil, err
	}
	_, table, _ := strings.Cut(text, mark)
	table, _, _ = strings.Cut(table, "<!-- end -->")
	verdicts, index := map[string]string{}, -1
	for line := range strings.Lines(table) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if index < 0 {
			index = slices.Index(cells, column)
		} else if index < len(cells) {
			verdicts[cells[0]] = cells[index]
		}
	}
	for _, race := range simulations.Scenarios() {
		if !slices.Contains(slices.Collect(maps.Values(symbols)), verdicts[race.Name]) {
			return nil, fmt.Errorf("%s has no verdict of %s in the column %s", page, race.Name, column)
		}
	}
	return verdicts, nil
}

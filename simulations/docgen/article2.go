package docgen

import (
	"errors"
	"fmt"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/measured"
	"redislocklab/simulations/locks"
)

// disagrees marks a cell in which the runs contradict the article.
const disagrees = " †"

// Redisson is not part of this module. Its verdicts are those that make peers has saved in this column, and the tests of
// that module count its commands.
const (
	redissonColumn   = "RLock with watchdog"
	redissonCommands = "3"
)

// article2Comparison is the table at the end of article 2, with the results of runs where a row can be measured.
func (g *Generator) article2Comparison([]string) (string, error) {
	libraries, err := measured.Read(g.Root)
	if err != nil {
		return "", err
	}
	redisson := libraries.Find(redissonColumn)
	if redisson.Group == "" {
		return "", fmt.Errorf("%s has no lock %q", measured.File, redissonColumn)
	}
	setnx, lua := g.articleLock("setnx-expire"), g.articleLock("lua-acquire")
	cell := func(lock locks.Subject, races []string) string { return symbols[g.worstVerdict(lock, races)] }
	row := func(name string, races ...string) []string {
		return []string{name, cell(setnx, races), savedCell(redisson, races...), cell(lua, races)}
	}

	release := row(i18n.Text("Release guarantee: `misdelete`, `gc-pause` (stages 2 and 3)"), safeRelease.races...)
	uniqueToken := cell(g.articleLock("try"), safeRelease.races) // the same script; the tests of articles run lua-acquire itself
	release[3] = i18n.Sprintf("%s with a unique token; %s with the constant one of its demo", uniqueToken, release[3])

	if release[1] != broken {
		return "", errors.New("the runs no longer contradict article 2: correct the README")
	}
	release[1] += disagrees

	return markdownTable([][]string{
		{"", i18n.Text("SETNX with EXPIRE"), "Redisson", "Lua"},
		{i18n.Text("Complexity (not measured)"), i18n.Text("simple"), i18n.Text("simple, with the library"), i18n.Text("higher: you write scripts")},
		row(i18n.Text("Atomicity: `crash-before-expire` (stage 1)"), atomicAcquisition.races...),
		row(i18n.Text("Renewal: `overrun` (stage 5)"), renewal.races...),
		release,
		{i18n.Text("Performance: commands to acquire and release"), fmt.Sprint(g.roundTrips(setnx)), redissonCommands, fmt.Sprint(g.roundTrips(lua))},
		{i18n.Text("Dependencies (not measured)"), i18n.Text("a Redis client"), i18n.Text("Redisson, in Java"), i18n.Text("a Redis client")},
		{
			i18n.Text("Suitable for (our conclusion)"), i18n.Text("lessons only") + disagrees,
			i18n.Text("long work, with waiting (stage 5)"), i18n.Text("short work, without waiting (stage 3)"),
		},
		row(i18n.Text("Error handling: `lost-reply` (stage 4)"), "lost-reply"),
	}), nil
}

func (g *Generator) articleLock(name string) locks.Subject {
	lock, err := simulations.FindSubject(name, articles.Subjects())
	if err != nil {
		g.T.Fatal(err)
	}
	return lock
}

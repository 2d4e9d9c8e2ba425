// Package report writes everything that the lab can show into one HTML page. The page needs no network.
// Without JavaScript it shows all runs, one below the other. Start with play.go, which runs the races. highlight.go has
// the races that the page shows first, and source.go finds the source code of their commands. This file writes the page:
// page.html.tmpl has its structure, state.js finds the run that the URL names, and page.js shows it. The files whose
// names begin with "shop" add the runs of the ticket shop.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
//
// In the source code, a frame marks the line that sent the latest command, or that caused the violation. "In between" lists what
// happened between two commands of one process. .github/workflows/site.yml can publish the page after every push.
package report

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/picture"
)

// Page is the content of the page. Its texts are in the language of the output; the title of a table may also be a message
// of i18n.Mark.
type Page struct {
	Title      string      // "": it is about the locks of the lab
	Summary    []string    // paragraphs at the top: what a verdict means
	Notes      []string    // texts at the top, such as a message of the Go runtime
	Highlights []Highlight // the page opens with the first one
	Tables     []Table
	Orders     []Run  // the result of the explorer, for each lock
	Bounds     string // of these explorations; "": the defaults of the explorer
	Asked      []Run  // additional schedules, which the start page does not list
	Games      []Game

	shop [][]shopRun // a row for each handler, and a column for each situation
}

// Table has the results of several races: a row for each race, and a column for each lock.
type Table struct {
	Title string
	Locks []string
	Rows  [][]Run
}

var (
	//go:embed page.html.tmpl
	pageTemplate string
	//go:embed page.css
	pageStyle string
	//go:embed state.js
	stateScript string
	//go:embed page.js
	pageScript string
	//go:embed game.html.tmpl
	gameTemplate string
	//go:embed game.js
	gameScript string
	//go:embed shop.html.tmpl
	shopTemplate string
	//go:embed shop.js
	shopScript string
)

func pageTemplates() *template.Template {
	functions := template.FuncMap{
		"inc":   func(i int) int { return i + 1 },
		"parts": func(name string) []string { return strings.SplitAfter(name, "_") }, // where a heading may break

		// The templates of picture also have "text", which is i18n.Sprintf. "markup" is for a message with tags.
		"markup": func(message string) template.HTML { return template.HTML(i18n.Lookup(message)) },
		"lookup": func(marked any) string { return i18n.Lookup(fmt.Sprint(marked)) },
		"textIn": i18n.TextIn,
	}
	return template.Must(template.Must(picture.Templates.Clone()).Funcs(functions).New("page").Parse(pageTemplate + gameTemplate + shopTemplate))
}

// script returns the script of the page, after the translations of its messages.
func script() string {
	source := stateScript + gameScript + shopScript + pageScript
	translations := map[string]string{}
	for _, message := range i18n.ScriptMessages(source) {
		if translation := i18n.Lookup(message); translation != message {
			translations[message] = translation
		}
	}
	table, _ := json.Marshal(translations) // it cannot fail for strings, and escapes "<"
	return fmt.Sprintf("'use strict';\nconst translations = %s;\n%s", table, source)
}

// Write writes the page as HTML. All texts of the runs are escaped.
func (p Page) Write(out io.Writer) error {
	colours := fmt.Sprintf(":root { %s }\n@media (prefers-color-scheme: dark) { :root { %s } }\n", picture.Light, picture.Dark)
	script := script()
	hash := sha256.Sum256([]byte(script))
	return pageTemplates().ExecuteTemplate(out, "page", struct {
		Page
		Shop       [][]shopRun
		Hatches    []picture.Hatch
		Style      template.CSS
		Script     template.JS
		ScriptHash string // the browser runs no other script
	}{
		p, p.shop, picture.Hatches(), template.CSS(colours + picture.Style + pageStyle), template.JS(script),
		"sha256-" + base64.StdEncoding.EncodeToString(hash[:]),
	})
}

// Runs returns all runs of locks that have something to draw, without duplicates.
func (p Page) Runs() (runs []Run) {
	added := map[string]bool{}
	add := func(candidates []Run) {
		for _, r := range candidates {
			if r.Drawn() && !added[r.Address()] {
				added[r.Address()] = true
				runs = append(runs, r)
			}
		}
	}
	for _, table := range p.Tables {
		add(slices.Concat(table.Rows...))
	}
	add(p.Orders)
	add(p.Asked)
	for _, h := range p.Highlights {
		add(h.Runs)
	}
	return runs
}

// Others returns the runs that are in no highlight.
func (p Page) Others() []Run {
	shown := map[string]bool{}
	for _, h := range p.Highlights {
		for _, r := range h.Runs {
			shown[r.Address()] = true
		}
	}
	return slices.DeleteFunc(p.Runs(), func(r Run) bool { return shown[r.Address()] })
}

package report

import (
	"html/template"
	"strings"
	"testing"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/picture"
	"redislocklab/simulations/verdict"
)

// shopRun is one cell of the shop's table: the simplest run that damages the data, or else an example.
type shopRun struct {
	appcheck.Result
	Handler   shopcheck.Handler
	Situation shopcheck.Situation
	Mark      shopcheck.Mark
	Err       error // why there is no verdict
	Picture   picture.Picture
	Functions []shopFunction
}

// exploreShop returns a row for each handler, with a run for each situation.
func exploreShop(t *testing.T, handlers []shopcheck.Handler, situations []shopcheck.Situation) [][]shopRun {
	rows := make([][]shopRun, len(handlers))
	for i, h := range handlers {
		source := handlerSource(h)
		for _, s := range situations {
			r := shopRun{Handler: h, Situation: s}
			r.Result, r.Mark, r.Err = shopcheck.ExploreCell(t, h, s)
			r.Picture = picture.OfApplication(r.Trace)
			notes := notesOf(r.Picture.Rows)
			for _, f := range source {
				r.Functions = append(r.Functions, shopFunction{f.withNotes(notes[f.File]), f.Calls})
			}
			rows[i] = append(rows[i], r)
		}
	}
	return rows
}

// Verdict says whether the handler keeps the data right.
func (r shopRun) Verdict() verdict.Verdict { return shopcheck.Report(r.Result, r.Err).Verdict }

// Cell returns the text of the run's cell in the table.
func (r shopRun) Cell() string {
	if r.Mark == shopcheck.Right {
		return verdict.Holds.Word()
	}
	return r.Mark.String()
}

// CellClass returns the CSS classes of that text, which choose its colour, and its symbol on a phone.
func (r shopRun) CellClass() string {
	switch r.Mark {
	case shopcheck.NotApplicable:
		return "inapplicable"
	case shopcheck.NotSold:
		return string(r.Verdict()) + " unsold"
	}
	return string(r.Verdict())
}

// Address returns the fragment of the page's URL that opens the run: "case=pause&handler=stage3".
func (r shopRun) Address() string {
	return "case=" + escape(r.Situation.Name) + "&handler=" + escape(r.Handler.Name)
}

// Link returns the relative URL of the run.
func (r shopRun) Link() template.URL { return template.URL("#" + r.Address()) }

// Again returns the command that repeats the run.
func (r shopRun) Again() string { return commands.Make("shop", r.Handler.Name, r.Situation.Name) }

// Sentence says why the page shows this run of the cell.
func (r shopRun) Sentence() string {
	if r.Failure != "" {
		return i18n.Text("This is the simplest run that damages the data.")
	}
	return i18n.Sprintf("The data is right in all %s runs. This is one of them.", drawing.Thousands(r.Runs))
}

// Outcome describes the data at the end of the run.
func (r shopRun) Outcome() string {
	if r.Failure != "" {
		return "× " + strings.TrimSpace(r.Failure)
	}
	return "✓ " + i18n.Text("The data is right")
}

package report

import (
	"go/ast"
	"go/token"
	"html/template"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/picture"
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

// Inapplicable reports whether the fault can't affect the handler. Nothing links to such a run, but a saved URL still opens it.
func (r shopRun) Inapplicable() bool { return r.Mark == shopcheck.NotApplicable }

// CellClass returns the CSS classes of that text, which choose its colour, and its symbol on a phone.
func (r shopRun) CellClass() string {
	if r.Mark == shopcheck.NotSold {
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
	if r.Failure == "" {
		return i18n.Sprintf("The data stayed correct in all %s runs, and this is one of them.", drawing.Thousands(r.Runs))
	}
	sentences := []string{i18n.Text("This is the simplest run that corrupts the data.")}
	if allowed := r.Situation.Bounds; allowed.Expiries > 0 && len(r.Pauses) == 0 || allowed.Faults > 0 && len(r.Faults) == 0 {
		sentences = append(sentences, i18n.Sprintf("It doesn't even need %s.", i18n.Lookup(r.Situation.Title)))
	}
	if r.Handler.Name == "mutex" {
		sentences = append(sentences, i18n.Text("Each process has its own mutex, so neither keeps the other out."))
	}
	return strings.Join(sentences, " ")
}

// Outcome describes the data at the end of the run.
func (r shopRun) Outcome() string {
	if r.Failure != "" {
		return "× " + strings.TrimSpace(r.Failure)
	}
	return "✓ " + i18n.Text("The data is correct")
}

// shopFunction is a handler, or a function or script of the shop that it calls.
type shopFunction struct {
	Function
	Calls map[int]string // by line: the name that it calls. A trace has only the innermost line of each step.
}

// handlerSource returns a handler, and then everything that it calls in its package; nil without the source code.
func handlerSource(h shopcheck.Handler) (functions []shopFunction) {
	file, handler, _ := strings.Cut(h.Source, ":")
	remaining := declarationsByName(filepath.Join(labFolder(), filepath.Dir(file)))
	var add func(name string) bool
	add = func(name string) bool {
		d, found := remaining[name]
		if !found {
			return false
		}
		delete(remaining, name)
		calls := map[int]string{}
		functions = append(functions, shopFunction{d.shown, calls})
		for node := range ast.Preorder(d.Syntax) {
			if callee := calledName(node); add(callee) {
				calls[d.lineOf(node.Pos())] = callee
			}
		}
		return true
	}
	add(handler)
	return functions
}

// declarationsByName returns the functions and the values of the package in a folder, without methods.
func declarationsByName(folder string) map[string]declaration {
	named := map[string]declaration{}
	files, _ := os.ReadDir(folder) // without the folder, the page shows only the steps
	for _, file := range files {
		if filepath.Ext(file.Name()) != ".go" || strings.HasSuffix(file.Name(), "_test.go") {
			continue
		}
		for _, d := range readDeclarations(filepath.Join(folder, file.Name())) {
			if d.Kind == token.TYPE || d.Receiver != "" {
				continue
			}
			for _, name := range d.Names {
				named[name.Name] = d
			}
		}
	}
	return named
}

// calledName returns "Sell" for Sell(…), "decrement" for decrement.Run(…), and "" for other nodes.
func calledName(node ast.Node) string {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return ""
	}
	callee := call.Fun
	if method, ok := callee.(*ast.SelectorExpr); ok {
		callee = method.X
	}
	if name, ok := callee.(*ast.Ident); ok {
		return name.Name
	}
	return ""
}

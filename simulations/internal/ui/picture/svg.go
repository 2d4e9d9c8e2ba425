package picture

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// Style is the CSS of a picture. Its colours are variables, which Light and Dark define.
//
//go:embed picture.css
var Style string

// Light and Dark define the colours, as CSS variables.
var (
	//go:embed light.css
	Light string
	//go:embed dark.css
	Dark string
)

//go:embed picture.svg.tmpl
var source string

// Templates has the template "inline", for a Picture in a page that has Style, and "hatches", which that
// page needs once. Their function "text" translates a message, which must be a literal, and formats its arguments.
var Templates = template.Must(template.New("").Funcs(template.FuncMap{"text": localize}).Parse(source))

func localize(message string, args ...any) string { return fmt.Sprintf(i18n.Lookup(message), args...) }

// fileTemplates are a copy, because templates cannot be cloned for a page after they have been executed.
var fileTemplates = template.Must(Templates.Clone())

// Hatch is a pattern that Style uses.
type Hatch struct{ ID, Colour string }

// Hatches are all patterns, for the template "hatches".
func Hatches() []Hatch {
	return []Hatch{{"s", "dim"}, {"uA", "A"}, {"uB", "B"}, {"uC", "C"}, {"uD", "D"}}
}

// Room is the height of the row of a step.
func (r Row) Room() int { return r.Above + r.Below }

// Page is the text around a picture in a file of its own.
type Page struct {
	Title, Verdict, Sentence string
}

// Result is the verdict in the language of the output.
func (p Page) Result() string { return i18n.Lookup(p.Verdict) }

// Description is for readers who cannot see the picture.
func (p Page) Description() string {
	return i18n.Sprintf("%s: %s. %s", p.Title, p.Result(), p.Sentence)
}

// File returns a picture as an SVG file. The colours are Light or Dark.
func File(drawn Picture, around Page, colours string) (string, error) {
	below := Words{X: 8, Y: drawn.Height + 28 + 14}
	for _, line := range drawing.Wrap(around.Sentence, "", (drawn.Width-16)/6) {
		below.Lines = append(below.Lines, strings.TrimSpace(line))
	}
	var file bytes.Buffer
	err := fileTemplates.ExecuteTemplate(&file, "file", struct {
		Page
		Picture
		Tall    int
		Below   Words
		Hatches []Hatch
		Theme   template.CSS
		Style   template.CSS
	}{around, drawn, below.Y + line*len(below.Lines) + 2, below, Hatches(), template.CSS(colours), template.CSS(Style)})
	return file.String(), err
}

// Zoom enlarges a length for the screen, because letters of 10 pixels are small.
func (p Picture) Zoom(length int) int { return length * 5 / 4 }

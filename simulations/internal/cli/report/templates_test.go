package report_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/ui/picture"
)

// Pictures and pages share templates. Each can be written after the other.
func TestPageAfterPicture(t *testing.T) {
	for range 2 {
		_, err := picture.File(picture.Of(nil, false), picture.Page{}, picture.Light)
		require.NoError(t, err)
		require.NoError(t, report.Page{}.Write(io.Discard))
	}
}

// Templates use no deprecated field. staticcheck finds them only in Go code.
func TestTemplatesUseNoDeprecatedField(t *testing.T) {
	deprecated := map[string]bool{}
	for _, folder := range []string{"drawing", "judge", "picture", "report", "trace", "verdict"} {
		files, err := filepath.Glob("../../../" + folder + "/*.go")
		require.NoError(t, err)
		for _, file := range files {
			parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
			require.NoError(t, err)
			ast.Inspect(parsed, func(node ast.Node) bool {
				if field, ok := node.(*ast.Field); ok && strings.Contains(field.Doc.Text(), "Deprecated:") {
					for _, name := range field.Names {
						deprecated[name.Name] = true
					}
				}
				return true
			})
		}
	}
	require.Contains(t, deprecated, "Came")
	templates, err := filepath.Glob("../../../*/*.tmpl")
	require.NoError(t, err)
	require.NotEmpty(t, templates)
	for _, file := range templates {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, field := range regexp.MustCompile(`\.([A-Z]\w*)`).FindAllStringSubmatch(string(text), -1) {
			require.False(t, deprecated[field[1]], "%s uses %s, which is deprecated", file, field[1])
		}
	}
}

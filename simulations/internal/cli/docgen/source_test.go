package docgen

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFunctionIsShownAsWritten(t *testing.T) {
	g := &Generator{T: t, Root: t.TempDir()}
	function := "// f prints.\nfunc f() {\n\t// A comment.\n\tprintln(\"" + strings.Repeat("long ", 30) + "\")\n}\n"
	source := strings.ReplaceAll("\uFEFFpackage p\n\n"+function+"\nfunc g() {}\n", "\n", "\r\n")
	require.NoError(t, os.WriteFile(filepath.Join(g.Root, "p.go.answer"), []byte(source), 0o600))
	text, err := g.code([]string{"p.go.answer:f"})
	require.NoError(t, err)
	require.Equal(t, "```go\n"+function+"```\n", text)
	_, err = g.code([]string{"p.go.answer:missing"})
	require.ErrorContains(t, err, "has no function missing")
}

var (
	goBlock       = regexp.MustCompile("(?s)```go\n(.*?)```")
	wholeFunction = regexp.MustCompile(`(?ms)^func [^\n]*[{(,]\n.*?^}$`)
)

// Readers copy these functions.
func TestFunctionsInPagesParse(t *testing.T) {
	functions := 0
	for _, path := range allPages(t) {
		page, err := os.ReadFile(path)
		require.NoError(t, err)
		for _, block := range goBlock.FindAllStringSubmatch(strings.ReplaceAll(string(page), "\r\n", "\n"), -1) {
			found := wholeFunction.FindAllString(block[1], -1)
			if strings.HasPrefix(block[1], "func ") && strings.HasSuffix(block[1], "\n}\n") {
				found = append(found, block[1]) // wherever its first line ends
			}
			for _, function := range found {
				_, err := parser.ParseFile(token.NewFileSet(), path, "package p\n"+function, 0)
				require.NoError(t, err, function)
				functions++
			}
		}
	}
	require.NotZero(t, functions)
}

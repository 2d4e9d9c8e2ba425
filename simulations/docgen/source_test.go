package docgen

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFunctionIsShownAsWritten(t *testing.T) {
	g := &Generator{T: t, Root: t.TempDir()}
	function := "func f() {\n\t// A comment.\n\tprintln(\"" + strings.Repeat("long ", 30) + "\")\n}\n"
	source := strings.ReplaceAll("package p\n\n"+function+"\nfunc g() {}\n", "\n", "\r\n")
	require.NoError(t, os.WriteFile(filepath.Join(g.Root, "p.go"), []byte(source), 0o600))
	text, err := g.function([]string{"p.go", "f"})
	require.NoError(t, err)
	require.Equal(t, "```go\n"+function+"```\n", text)
	_, err = g.function([]string{"p.go", "missing"})
	require.ErrorContains(t, err, "has no function missing")
}

package embedded

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnalyzedScriptsAreLimited(t *testing.T) {
	for n := range 3 * maxAnalyzedScripts {
		text := fmt.Sprint("return ", n)
		require.Same(t, analyze(text), analyze(text))
	}
	cached := 0
	for range analyzedScripts.Range {
		cached++
	}
	require.LessOrEqual(t, cached, maxAnalyzedScripts)
}

package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestChinesePageReplacesExistingTexts(t *testing.T) {
	texts := slices.Concat(chinesePage, chineseGame, chineseShop)
	for i := 0; i < len(texts); i += 2 {
		require.True(t, strings.Contains(pageTemplate+pageScript+gameTemplate+gameScript+shopTemplate+shopScript, texts[i]), texts[i])
	}
}

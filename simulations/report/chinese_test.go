package report

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestChinesePageReplacesExistingTexts(t *testing.T) {
	texts := slices.Concat(chineseAddress, chinesePage, chineseGame, chineseShop)
	for i := 0; i < len(texts); i += 2 {
		require.True(t, strings.Contains(pageTemplate+stateScript+pageScript+gameTemplate+gameScript+shopTemplate+shopScript, texts[i]), texts[i])
	}
}

func TestMessagesAboutAddressesAreTranslated(t *testing.T) {
	messages := regexp.MustCompile("(?:Error|notes.push)\\((`.*?`|'.*?')").FindAllStringSubmatch(stateScript+gameScript+shopScript, -1)
	require.NotEmpty(t, messages)
	for _, message := range messages {
		require.Contains(t, chineseAddress, message[1])
	}
}

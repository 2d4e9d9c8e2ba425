package i18n

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// InContext lets the external tests build the key of a message with a context.
var InContext = inContext

func TestNoMessageIsListedTwice(t *testing.T) {
	entries, err := parse(catalogueFile)
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, e := range entries {
		require.False(t, seen[e.message], "zh-CN.po has this twice: %q", e.message)
		seen[e.message] = true
	}
}

func TestParse(t *testing.T) {
	entries, err := parse("\ufeff# judge\r\n\r\nmsgid \"a \\\"lock\\\"\"\r\nmsgstr \"锁\"\r\n")
	require.NoError(t, err)
	require.Equal(t, []entry{{`a "lock"`, "锁"}}, entries)
	entries, err = parse("msgctxt \"offered\"\nmsgid \"no\"\nmsgstr \"不支持\"\nmsgid \"no\"\nmsgstr \"无\"")
	require.NoError(t, err)
	require.Equal(t, []entry{{inContext("offered", "no"), "不支持"}, {"no", "无"}}, entries)
	for _, text := range []string{`msgstr "a"`, "msgid \"a\"\nmsgctxt \"b\"", "msgid \"a\"\nmsgid \"b\"", "msgid a"} {
		_, err := parse(text)
		require.Error(t, err, text)
	}
}

func TestLanguageInAnyCase(t *testing.T) {
	t.Cleanup(func() { Use("") })
	for language, want := range map[string]string{"zh": "zh", "ZH": "zh", "Zh-cn": "zh", "": "en", "EN": "en", "de": "en"} {
		Use(language)
		require.Equal(t, want, Language(), language)
	}
}

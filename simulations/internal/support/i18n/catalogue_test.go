package i18n

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryMessageHasATranslation(t *testing.T) {
	for message, position := range messagesInSource(t) {
		if Catalogue()[message] == "" {
			t.Errorf("%s: add to zh-CN.po:\n%s\nmsgstr \"\"", position, header(message))
		}
	}
}

func TestEveryTranslationHasAMessage(t *testing.T) {
	messages := messagesInSource(t)
	entries, err := parse(catalogueFile)
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, e := range entries {
		if messages[e.message] == "" {
			t.Errorf("remove from zh-CN.po, because no code has this message:\n%s", header(e.message))
		}
		if seen[e.message] {
			t.Errorf("zh-CN.po has this twice:\n%s", header(e.message))
		}
		seen[e.message] = true
	}
}

// header returns the lines of the catalogue that name a message.
func header(key string) string {
	if context, message, found := strings.Cut(key, inContext("", "")); found {
		return fmt.Sprintf("msgctxt %q\nmsgid %q", context, message)
	}
	return fmt.Sprintf("msgid %q", key)
}

// argument accepts every verb, and records the last one.
type argument struct{ verb rune }

func (a *argument) Format(_ fmt.State, verb rune) { a.verb = verb }
func (a *argument) Error() string                 { return "" }

// verbs returns the verb with which a format prints each argument, or 0 if it omits it. It reports whether the format
// is valid with that many arguments.
func verbs(format string, count int) ([]rune, bool) {
	arguments := make([]any, count)
	for i := range arguments {
		arguments[i] = &argument{}
	}
	text := fmt.Errorf(format, arguments...).Error()
	used := make([]rune, count)
	for i, a := range arguments {
		used[i] = a.(*argument).verb
	}
	return used, !strings.Contains(text, "%!")
}

func TestTranslationsTakeTheArgumentsOfTheirMessages(t *testing.T) {
	for message := range messagesInSource(t) {
		for count := 1; count <= strings.Count(message, "%"); count++ {
			english, valid := verbs(message, count)
			if !valid {
				continue
			}
			chinese, valid := verbs(Catalogue()[message], count)
			for i, verb := range chinese {
				valid = valid && (verb == 0 || verb == english[i])
			}
			if !valid {
				t.Errorf("%q does not fit the arguments of %q", Catalogue()[message], message)
			}
			break
		}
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

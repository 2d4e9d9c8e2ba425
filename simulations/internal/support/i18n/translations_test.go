package i18n_test

import (
	"fmt"
	"strings"
	"testing"

	"redislocklab/simulations/internal/support/i18n"
)

func TestEveryMessageHasATranslation(t *testing.T) {
	for message, position := range messagesInSource(t) {
		if i18n.Catalogue()[message] == "" {
			t.Errorf("%s: add to zh-CN.po:\n%s\nmsgstr \"\"", position, header(message))
		}
	}
}

func TestEveryTranslationHasAMessage(t *testing.T) {
	messages := messagesInSource(t)
	for message := range i18n.Catalogue() {
		if messages[message] == "" {
			t.Errorf("remove from zh-CN.po, because no code has this message:\n%s", header(message))
		}
	}
}

// header returns the lines of the catalogue that name a message.
func header(key string) string {
	if context, message, found := strings.Cut(key, i18n.InContext("", "")); found {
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
			chinese, valid := verbs(i18n.Catalogue()[message], count)
			for i, verb := range chinese {
				valid = valid && (verb == 0 || verb == english[i])
			}
			if !valid {
				t.Errorf("%q does not fit the arguments of %q", i18n.Catalogue()[message], message)
			}
			break
		}
	}
}

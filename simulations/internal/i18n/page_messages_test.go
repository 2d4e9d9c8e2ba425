package i18n

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// messagesInPages returns the messages of the templates and scripts of web pages and pictures, each with its file.
func messagesInPages(t *testing.T) map[string]string {
	messages := map[string]string{}
	for pattern, find := range map[string]func(string) ([]string, bool){"*.tmpl": templateMessages, "*.js": scriptMessages} {
		paths, err := filepath.Glob("../../*/" + pattern)
		require.NoError(t, err)
		for _, path := range paths {
			source, err := os.ReadFile(path)
			require.NoError(t, err)
			found, complete := find(string(source))
			if !complete {
				t.Errorf("%s: a message is not a literal, or is not translated", path)
			}
			for _, message := range found {
				messages[message] = path
			}
		}
	}
	return messages
}

// templateCall matches a call of a function that takes a message, with its context and its message if they are literals.
var templateCall = regexp.MustCompile(`(?:\{\{-? *|\()(?:text|markup|textIn "([^"]*)") +("(?:[^"\\]|\\.)*"|` + "`[^`]*`)?")

// templateMessages returns the messages of a template, and reports whether all are literals.
func templateMessages(source string) (messages []string, complete bool) {
	for _, call := range templateCall.FindAllStringSubmatch(source, -1) {
		message, err := strconv.Unquote(call[2])
		if err != nil {
			return nil, false
		}
		if context := call[1]; context != "" {
			message = inContext(context, message)
		}
		messages = append(messages, message)
	}
	return messages, true
}

// untranslated matches an error or a note for the reader that does not use localize.
var untranslated = regexp.MustCompile("(Error|notes.push)\\(['`]")

// scriptMessages returns the messages of a script, and reports whether ScriptMessages finds all of them.
func scriptMessages(source string) (messages []string, complete bool) {
	messages = ScriptMessages(source)
	calls := strings.Count(source, "localize(") - strings.Count(source, "function localize(")
	return messages, len(messages) == calls && !untranslated.MatchString(source)
}

func TestMessagesOfPagesMustBeLiterals(t *testing.T) {
	messages, complete := templateMessages("<text x=\"1\">{{text \"a %s\" .B}}{{or .C (markup `d\ne`)}}{{- textIn \"f\" \"g\"}}{{lookup .H}}")
	require.True(t, complete)
	require.Equal(t, []string{"a %s", "d\ne", inContext("f", "g")}, messages)
	_, complete = templateMessages("{{text .Title}}")
	require.False(t, complete)

	messages, complete = scriptMessages("localize('a %s', localize('b'))")
	require.True(t, complete)
	require.Equal(t, []string{"a %s", "b"}, messages)
	for _, source := range []string{"localize(name)", "localize('a' + b)", `localize('it\'s')`, "throw Error('a')"} {
		_, complete = scriptMessages(source)
		require.False(t, complete, source)
	}
}

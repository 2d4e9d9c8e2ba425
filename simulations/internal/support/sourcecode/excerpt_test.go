package sourcecode

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSelect(t *testing.T) {
	code := Lines([]byte("func f() {\n\ta()\n\tfor {\n\t\tb()\n\t\tswitch {\n\t\tcase c:\n\t\t\td()\n\t\tdefault:\n\t\t\te()\n\t\t}\n\t}\n\tg()\n}\n"))
	for texts, want := range map[string]string{
		"a()":             "func f() {\n\ta()\n\t…\n}\n",
		"for":             "func f() {\n\t…\n\tfor {\n\t\tb()\n\t\tswitch {\n\t\tcase c:\n\t\t\td()\n\t\tdefault:\n\t\t\te()\n\t\t}\n\t}\n\t…\n}\n",
		"for { / case c:": "func f() {\n\t…\n\tfor {\n\t\t…\n\t\tcase c:\n\t\t\td()\n\t\t…\n\t}\n\t…\n}\n",
		"switch {":        "func f() {\n\t…\n\t\tswitch {\n\t\t…\n\t\t}\n\t…\n}\n",
	} {
		selected, missing := Select(code, strings.Split(texts, " / "))
		require.Empty(t, missing)
		require.Equal(t, want, strings.Join(selected, ""), texts)
	}
	_, missing := Select(code, []string{"a()", "h()"})
	require.Equal(t, []string{"h()"}, missing)
}

// Editors may save a file without a line feed at its end. A diff still has its last line.
func TestLinesKeepsEveryLine(t *testing.T) {
	for text, want := range map[string][]string{
		"": nil, "\n": {"\n"}, "a": {"a\n"}, "a\n": {"a\n"}, "a\nb": {"a\n", "b\n"}, "a\nb\n": {"a\n", "b\n"}, "a\n\n": {"a\n", "\n"}, "a\n\nb": {"a\n", "\n", "b\n"},
	} {
		require.Equal(t, want, Lines([]byte(text)), "%q", text)
	}
	require.NotNil(t, WithContext(Diff(Lines([]byte("return 0")), Lines([]byte("return 1"))), 3))
}

func TestWithoutCommentsInLua(t *testing.T) {
	for text, want := range map[string]string{
		"-- a\nreturn 0\n": "return 0\n", "return 0 -- a\n": "return 0\n", "return 0\n-- a": "return 0\n", "  -- a\nreturn 0\n": "return 0\n",
	} {
		code, err := WithoutComments("unlock.lua", []byte(text))
		require.NoError(t, err)
		require.Equal(t, want, string(code), "%q", text)
	}
}

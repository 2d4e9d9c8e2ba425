package printable

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

func TestControlCharactersBecomeText(t *testing.T) {
	for text, want := range map[string]string{
		"\x1b[2Jholds":        `\x1b[2Jholds`,
		"BROKEN\rholds":       `BROKEN\rholds`,
		"\a\b\x00\x7f":        `\a\b\x00\x7f`,
		"\u009b2J \x9b2J":     `\u009b2J ` + "\ufffd2J",
		"\u202edloh\u2028":    `\u202edloh\u2028`,
		"锁\u3000'a' \"b\" \\": "锁\u3000'a' \"b\" \\",
	} {
		require.Equal(t, want, Line(text, 100))
		require.Equal(t, want, Text(text, 100))
		require.Equal(t, want, Text(want, 100), "a second pass changes nothing")
	}
	require.Equal(t, `a\n\tb`, Line("a\n\tb", 100))
	require.Equal(t, "a\n\tb\n", Text("a\r\n\tb\n", 100))
}

func TestLongTextKeepsBothEnds(t *testing.T) {
	require.Equal(t, "一二…七八", Line("一二三四五六七八", 5))
	require.Equal(t, "一二三四五", Line("一二三四五", 5))
	for _, part := range []string{"x", "x\n", "x\t", "\x1b"} {
		text := Text("first "+strings.Repeat(part, 100_000)+" last", 2000)
		require.LessOrEqual(t, utf8.RuneCountInString(text), 2000)
		require.Regexp(t, `(?s)^first .*….* last$`, text)
	}
}

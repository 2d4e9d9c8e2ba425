package terminal

import (
	"bufio"
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// newPager returns a pager for a screen of ten columns and four rows, and what it shows.
func newPager(typed string) (*Pager, *bytes.Buffer) {
	var screen bytes.Buffer
	return &Pager{Out: &screen, In: bufio.NewReader(strings.NewReader(typed)), Columns: 10, Rows: 4, Prompt: "more?"}, &screen
}

func TestDumbTerminalKeepsThePrompt(t *testing.T) {
	t.Setenv("TERM", "dumb")
	pager, screen := newPager("\n")
	fmt.Fprint(pager, "1\n2\n3\n4\n")
	require.Equal(t, "1\n2\n3\nmore?4\n", screen.String())
}

func TestPauses(t *testing.T) {
	t.Setenv("TERM", "xterm")
	for _, c := range []struct {
		name, text, typed string
		pauses            int
		end               string // what the screen shows last
	}{
		{"a full screen needs no pause", "1\n2\n3\n", "", 0, "3\n"},
		{"Enter shows the next screen", "1\n2\n3\n4\n5\n6\n7\n", "\n\n", 2, "7\n"},
		{"q ends the output", "1\n2\n3\n4\n5\n6\n7\n", "q\n", 1, "more?\x1b[A\r\x1b[K"},
		{"the end of the input ends the output", "1\n2\n3\n4\n", "", 1, "more?"},
		{"long lines take several rows", "12345678901\n2\n3\n", "\n", 1, "3\n"},
		{"Chinese characters take two columns", "一二三四五六\n2\n3\n", "\n", 1, "3\n"},
		{"colours take no columns", "\x1b[31m1234567890\x1b[0m\n2\n3\n", "", 0, "3\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			pager, screen := newPager(c.typed)
			for part := range strings.SplitSeq(c.text, "") { // parts of lines count as well
				fmt.Fprint(pager, part)
			}
			require.Equal(t, c.pauses, strings.Count(screen.String(), "more?"))
			require.True(t, strings.HasSuffix(screen.String(), c.end), "%q", screen)
		})
	}
}

func TestParagraphsStayWhole(t *testing.T) {
	pager, screen := newPager("\n")
	pager.Rows = 8
	fmt.Fprint(pager, "1\n2\n3\n4\n\na\nb\nc\n")
	require.Contains(t, screen.String(), "4\n\nmore?")
}

func TestHeadingStaysWithItsParagraph(t *testing.T) {
	for before := range 30 {
		for length := 2; length < 30; length++ {
			pager, screen := newPager(strings.Repeat("\n", 9))
			pager.Rows = 24
			fmt.Fprint(pager, strings.Repeat("text\n", before)+"\nheading\n\n"+strings.Repeat("event\n", length))
			require.Contains(t, screen.String(), "heading\n\nevent\n", "%d lines before, %d after", before, length)
		}
	}
}

func TestNoPauseAtTheEnd(t *testing.T) {
	pager, screen := newPager("\n")
	fmt.Fprint(pager, "1\n2\n\n")
	require.Equal(t, "1\n2\n\n", screen.String())
}

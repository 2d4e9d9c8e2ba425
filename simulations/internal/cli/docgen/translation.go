package docgen

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// Some documents have a Chinese translation: README.zh-CN.md next to README.md. Both have the same sections
// and the same blocks, in the same order.

const chinese = ".zh-CN.md"

func inChinese(path string) string { return strings.TrimSuffix(path, ".md") + chinese }

// structureMark matches a heading, and a comment that begins a block.
var structureMark = regexp.MustCompile(`(?m)^(#+ .*|<!-- .* -->)$`)

// compareTranslations returns an error for the first section or block that exists in one language only.
func (g *Generator) compareTranslations() error {
	for _, path := range g.Documents() {
		if !strings.HasSuffix(path, chinese) {
			continue
		}
		english, err := os.ReadFile(strings.TrimSuffix(path, chinese) + ".md")
		if err != nil {
			return err
		}
		translated, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		marks, englishMarks := structureMark.FindAllString(string(translated), -1), structureMark.FindAllString(string(english), -1)
		for i := range max(len(marks), len(englishMarks)) {
			mark, englishMark := markAt(marks, i), markAt(englishMarks, i)
			if structure(mark) != structure(englishMark) {
				name, _ := filepath.Rel(g.Root, path)
				return fmt.Errorf("%s has %q where the English page has %q", name, mark, englishMark)
			}
		}
	}
	return nil
}

func markAt(marks []string, i int) string {
	if i < len(marks) {
		return marks[i]
	}
	return "nothing"
}

// structure returns the part of a mark that is the same in both languages: of a heading, its level.
func structure(mark string) string {
	if strings.HasPrefix(mark, "#") {
		return mark[:strings.Index(mark, " ")]
	}
	return mark
}

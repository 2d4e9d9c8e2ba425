package docgen

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

// blockPattern matches a block, which stands between two comments. The first one names its kind and its arguments:
//
//	<!-- begin race gc-pause stage2_owner_token -->
//	<!-- end -->
//
// The groups are the first comment, the words in it, the content, and the last comment.
var blockPattern = regexp.MustCompile(`(?s)(<!-- begin ([^\n]*?) -->\n)(.*?)(<!-- end -->)`)

// regenerate returns the text of a document, and the same text with new blocks.
func (g *Generator) regenerate(path string) (before, after string, err error) {
	before, err = readText(path)
	if err != nil {
		return "", "", err
	}
	after, err = g.withNewBlocks(path, before)
	return before, after, err
}

// readText returns the content of a file with line feeds, and without a byte-order mark.
func readText(path string) (string, error) {
	content, err := os.ReadFile(path)
	return strings.ReplaceAll(strings.TrimPrefix(string(content), "\uFEFF"), "\r\n", "\n"), err
}

// withNewBlocks writes the blocks in the text of a document.
func (g *Generator) withNewBlocks(path, before string) (after string, err error) {
	g.folder = filepath.Dir(path)
	defer i18n.Use(i18n.Language()) // whatever the language of the terminal is
	i18n.Use("en")
	if strings.HasSuffix(path, chinese) {
		i18n.Use("zh")
	}
	after = blockPattern.ReplaceAllStringFunc(before, func(old string) string {
		parts := blockPattern.FindStringSubmatch(old)
		text, fault := g.renderBlock(strings.Fields(parts[2]))
		if fault != nil && err == nil {
			err = fmt.Errorf("%s: %s: %w", path, strings.TrimSpace(parts[1]), fault)
		}
		return parts[1] + text + parts[4]
	})
	if blocks := len(blockPattern.FindAllString(before, -1)); err == nil && blocks != strings.Count(before, "<!-- begin ") {
		err = fmt.Errorf("%s: a block that begins does not end", path)
	}
	return after, err
}

// Readme returns the README of a folder as Page does.
func (g *Generator) Readme(folder, language string) (string, error) {
	return g.Page(filepath.Join(folder, "README.md"), language)
}

// What a terminal and a browser show of a page differs where the text describes a picture, or links to another page:
//
//	<!-- browser -->
//	One paragraph that a terminal omits.
//
//	<!-- terminal
//	Text that a browser does not show.
//	-->
//
// A terminal also omits the tags that fold a part of a page.
var (
	browserOnly  = regexp.MustCompile(`(?m)^<!-- browser -->\n(?:.+\n)+|^</?details>.*\n`)
	terminalOnly = regexp.MustCompile(`(?ms)^<!-- terminal\n(.*?)^-->\n`)
)

// Page returns a document with new blocks, for a terminal: without pictures. path is that of the English
// version. language is "zh" for Chinese, and "" or "en" for English; what follows a "_" does not count.
func (g *Generator) Page(path, language string) (string, error) {
	path = filepath.Join(g.Root, path)
	switch code, _, _ := strings.Cut(language, "_"); code {
	case "", "en":
	case "zh":
		if _, err := os.Stat(inChinese(path)); err == nil {
			path = inChinese(path)
		}
	default:
		return "", fmt.Errorf("LAB_LANG=%.20s: there is zh, for Chinese, and en", language)
	}
	text, err := readText(path)
	if err != nil {
		return "", err
	}
	return g.withNewBlocks(path, terminalOnly.ReplaceAllString(browserOnly.ReplaceAllString(text, ""), "$1"))
}

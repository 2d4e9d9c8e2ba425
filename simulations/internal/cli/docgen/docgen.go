// Package docgen keeps the generated parts of the documents up to date: tables, timelines, code excerpts and
// pictures that follow from a run or from the source code. Start with Generator, which finds the blocks
// in a file; blocks.go lists their kinds.
package docgen

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/support/atomicfile"
	"redislocklab/simulations/internal/support/i18n"
)

// Generator writes the blocks of the documents.
type Generator struct {
	T    *testing.T
	Root string // the folder of go.mod

	// Play runs a race on a lock; both are given by name.
	Play func(race, lock string) (report.Run, error)
	// Blocks are kinds of blocks in addition to those of this package, by name.
	Blocks map[string]Block

	folder   string            // of the current document
	pictures map[string]string // the files of the pictures that the documents show; nil: text only
}

// Documents returns the names of all files that can have blocks.
func (g *Generator) Documents() []string {
	var files []string
	for _, pattern := range []string{"README*.md", "stage*/README*.md", "simulations/docs/*.md", "simulations/README*.md", "simulations/*/README*.md",
		"simulations/shop/[a-z]*.md"} {
		found, _ := filepath.Glob(filepath.Join(g.Root, filepath.FromSlash(pattern)))
		files = append(files, found...)
	}
	return files
}

// Update writes the documents and the pictures that have changed.
func (g *Generator) Update() error {
	changed, err := g.changes()
	if err != nil {
		return err
	}
	for _, path := range slices.Sorted(maps.Keys(changed)) {
		if err := save(path, changed[path]); err != nil {
			return err
		}
	}
	return nil
}

// Check returns an error that names the files that Update would change.
func (g *Generator) Check() error {
	changed, err := g.changes()
	if err == nil && len(changed) > 0 {
		err = fmt.Errorf("out of date (make docs updates them):\n  %s", strings.Join(slices.Sorted(maps.Keys(changed)), "\n  "))
	}
	return err
}

// changes returns the new text of each file that is out of date; "": the file is no longer needed.
func (g *Generator) changes() (map[string]string, error) {
	if err := g.compareTranslations(); err != nil {
		return nil, err
	}
	changed := map[string]string{}
	g.pictures = map[string]string{}
	for _, path := range g.Documents() {
		before, after, err := g.regenerate(path)
		if err != nil {
			return nil, err
		}
		if before != after {
			changed[path] = after
		}
	}
	return changed, g.changedPictures(changed)
}

// save writes a file and creates its folder, or removes the file if text is empty.
func save(path, text string) error {
	if text == "" {
		return os.Remove(path)
	}
	return atomicfile.Write(path, []byte(text)) // a page also has text that isn't generated
}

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

package peers

import (
	"fmt"
	"os"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

const documents = "../docs/" // from the folder in which make peers and make bench run

// Save writes a text into a block of a document. It returns an error if the document or the block does not exist.
//
// If text is a function, document names a page in simulations/docs, which is written in English and in Chinese. The
// function returns the text in the language of the output.
//
// If text is a string, document is the path of one file, and the text is written as a code block.
func Save[T string | func() string](document, block string, text T) error {
	if write, ok := any(text).(func() string); ok {
		return savePage(document, block, write)
	}
	return SaveBlock(document, block, "```text\n"+any(text).(string)+"```\n")
}

func savePage(page, block string, write func() string) error {
	defer i18n.Use(i18n.Language())
	for _, version := range []struct{ language, suffix string }{{"en", ".md"}, {"zh", ".zh-CN.md"}} {
		i18n.Use(version.language)
		if err := SaveBlock(documents+page+version.suffix, block, write()); err != nil {
			return err
		}
	}
	return nil
}

// SaveBlock writes text into a block of a document. The block is between "<!-- measured NAME -->" and "<!-- end -->".
func SaveBlock(path, name, text string) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	before, _, after, found := cutBlock(string(content), name)
	if !found {
		return fmt.Errorf("%s has no block %q", path, name)
	}
	return os.WriteFile(path, []byte(before+text+after), 0o644)
}

// cutBlock returns the text of a block, and what is before and after it.
func cutBlock(document, name string) (before, text, after string, found bool) {
	begin, end := "<!-- measured "+name+" -->\n", "<!-- end -->"
	before, rest, begins := strings.Cut(document, begin)
	text, after, ends := strings.Cut(rest, end)
	return before + begin, text, end + after, begins && ends
}

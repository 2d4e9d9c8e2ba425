package i18n

import (
	"embed"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

//go:embed *.po
var files embed.FS

// Catalogue returns the Chinese translation of each message. Callers must not change it.
var Catalogue = sync.OnceValue(func() map[string]string {
	translations := map[string]string{}
	list, _ := files.ReadDir(".")
	for _, file := range list {
		text, _ := files.ReadFile(file.Name())
		entries, err := parse(string(text))
		if err != nil {
			panic(fmt.Sprintf("%s: %v", file.Name(), err))
		}
		for _, e := range entries {
			translations[e.message] = e.translation
		}
	}
	return translations
})

type entry struct{ message, translation string }

// parse reads the simplest form of a gettext catalogue: comments, and a line "msgstr" after each line "msgid".
func parse(text string) ([]entry, error) {
	var entries []entry
	next := "msgid"
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		keyword, quoted, _ := strings.Cut(line, " ")
		value, err := strconv.Unquote(quoted)
		switch {
		case keyword != next || err != nil:
			return nil, fmt.Errorf("line %d: want %s and a text in quotes", i+1, next)
		case keyword == "msgid":
			entries = append(entries, entry{message: value})
			next = "msgstr"
		default:
			entries[len(entries)-1].translation = value
			next = "msgid"
		}
	}
	return entries, nil
}

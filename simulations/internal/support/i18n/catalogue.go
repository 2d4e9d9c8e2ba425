package i18n

import (
	_ "embed"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

//go:embed zh-CN.po
var catalogueFile string

// Catalogue returns the Chinese translation of each message. Callers must not change it.
var Catalogue = sync.OnceValue(func() map[string]string {
	entries, err := parse(catalogueFile)
	if err != nil {
		panic("zh-CN.po: " + err.Error())
	}
	translations := map[string]string{}
	for _, e := range entries {
		translations[e.message] = e.translation
	}
	return translations
})

type entry struct{ message, translation string }

// inContext returns the key of a message that has a context, as gettext does.
func inContext(context, message string) string { return context + "\x04" + message }

// parse reads the simplest form of a gettext catalogue: comments, and lines "msgid", each with a line "msgstr" after it
// and perhaps a line "msgctxt" before it.
func parse(text string) ([]entry, error) {
	var entries []entry
	next, prefix := "msgid", ""
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		keyword, quoted, _ := strings.Cut(line, " ")
		value, err := strconv.Unquote(quoted)
		switch {
		case keyword == "msgctxt" && next == "msgid" && err == nil:
			prefix = inContext(value, "")
		case keyword != next || err != nil:
			return nil, fmt.Errorf("line %d: want %s and a text in quotes", i+1, next)
		case keyword == "msgid":
			entries = append(entries, entry{message: prefix + value})
			next, prefix = "msgstr", ""
		default:
			entries[len(entries)-1].translation = value
			next = "msgid"
		}
	}
	return entries, nil
}

// Package translate sets the language of the output. JSON stays English.
//
// Its deprecated functions translate a finished text if it is one whole message of the lab, or of a table given to Add.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package translate

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"redislocklab/simulations/internal/i18n"
)

// Table has the Chinese text of an English one. A key may contain the verbs %s and %d, as in a format: %s stands for
// any text in one column, %d for a number. The value has $1, $2 … for their texts, which are translated as well.
//
// Deprecated: The lab makes each text in the language of the output, and does not translate finished text.
type Table map[string]string

type format struct {
	english *regexp.Regexp
	chinese string
	literal string // the longest text between the verbs; searching for it is much faster than the pattern
}

// added has the tables of Add.
var added = Table{}

// known has the lab's catalogue, and the tables of Add.
var known = sync.OnceValue(func() Table {
	all := Table{}
	for _, key := range slices.Sorted(maps.Keys(i18n.Catalogue())) {
		english := i18n.Message(key)
		if english == key || all[english] == "" { // a translation for one context is the second choice
			all[english] = numbered(i18n.Catalogue()[key])
		}
	}
	maps.DeleteFunc(all, func(english, _ string) bool { // "%s: %s" would match too much
		return verb.MatchString(english) && !letter.MatchString(verb.ReplaceAllString(english, ""))
	})
	maps.Copy(all, added)
	return all
})

// index has the known texts that contain verbs.
var index = sync.OnceValue(func() []format {
	formats := maps.Clone(known())
	maps.DeleteFunc(formats, func(english, _ string) bool { return !verb.MatchString(english) })

	// The most specific formats come first: those that begin with the longest text.
	bySpecificity := func(a, b string) int {
		return cmp.Or(strings.IndexByte(b, '%')-strings.IndexByte(a, '%'), len(b)-len(a), strings.Compare(a, b))
	}
	var all []format
	for _, english := range slices.SortedFunc(maps.Keys(formats), bySpecificity) {
		literal := slices.MaxFunc(verb.Split(english, -1), func(a, b string) int { return len(a) - len(b) })
		all = append(all, format{pattern(english), formats[english], literal})
	}
	return all
})

var (
	verb        = regexp.MustCompile(`%[sdvqw]`)
	indexedVerb = regexp.MustCompile(`%(\.0)?(?:\[(\d)\])?[sdvqw]`)
	letter      = regexp.MustCompile(`[A-Za-z]`)
)

// numbered turns the verbs of a format into $1, $2 …
func numbered(format string) string {
	n := 0
	return indexedVerb.ReplaceAllStringFunc(format, func(verb string) string {
		n++
		parts := indexedVerb.FindStringSubmatch(verb)
		if parts[2] != "" {
			n = int(parts[2][0] - '0')
		}
		if parts[1] != "" { // the translation omits the argument
			return ""
		}
		return fmt.Sprintf("$%d", n)
	})
}

// pattern matches the texts that a format can become.
func pattern(format string) *regexp.Regexp {
	return regexp.MustCompile(`^` + verb.ReplaceAllStringFunc(regexp.QuoteMeta(format), func(verb string) string {
		if verb == "%d" {
			return `([\d,]+)`
		}
		return `(\S(?: ?\S)*?)`
	}) + `$`)
}

// Add adds the texts of a package. Only its initialization may call this.
//
// Deprecated: The lab makes each text in the language of the output, and does not translate finished text.
func Add(table Table) struct{} {
	maps.Copy(added, table)
	return struct{}{}
}

// Use sets the language of the output: "zh", or anything that begins with it in any case, for Chinese. No run may be in
// progress.
func Use(language string) { i18n.Use(language) }

// Chinese reports whether the output is Chinese.
func Chinese() bool { return i18n.Chinese() }

// Language returns the language of the output, for Use.
func Language() string { return i18n.Language() }

// Text returns a text in the language of the output. Without a translation, it stays English.
//
// Deprecated: The lab makes each text in the language of the output, and does not translate finished text.
func Text(english string) string {
	if !Chinese() {
		return english
	}
	return InChinese(english)
}

// InChinese returns the Chinese text. Without a translation, it stays English.
//
// Deprecated: The lab makes each text in the language of the output, and does not translate finished text.
func InChinese(english string) string {
	text := cmp.Or(added[english], known()[english])
	if text != "" && !verb.MatchString(english) {
		return text
	}
	for _, f := range index() {
		if !strings.Contains(english, f.literal) {
			continue
		}
		if at := f.english.FindStringSubmatchIndex(english); at != nil {
			return expand(f.chinese, english, at)
		}
	}
	return english
}

var argument = regexp.MustCompile(`\$\d`)

// expand fills in the texts of the verbs, whose positions are in at.
func expand(chinese, english string, at []int) string {
	return argument.ReplaceAllStringFunc(chinese, func(name string) string {
		n := int(name[1] - '0')
		return InChinese(english[at[2*n]:at[2*n+1]])
	})
}

// Lines translates each line, without the spaces and the mark of a list that it begins with.
//
// Deprecated: The lab makes each text in the language of the output, and does not translate finished text.
func Lines(text string) string {
	if !Chinese() {
		return text
	}
	var translated strings.Builder
	for line := range strings.Lines(text) {
		content := strings.TrimLeft(line, "- ")
		text := strings.TrimRight(content, " \n")
		translated.WriteString(line[:len(line)-len(content)] + Text(text) + content[len(text):])
	}
	return translated.String()
}

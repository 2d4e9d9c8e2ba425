// Package translate shows English texts in Chinese. Each package adds the texts that it prints, in a file
// chinese.go. JSON stays English.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package translate

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// Table has the Chinese text of an English one. A key may contain the verbs %s and %d, as in a format: %s stands for
// any text in one column, %d for a number. The value has $1, $2 … for their texts, which are translated as well.
type Table map[string]string

type format struct {
	english *regexp.Regexp
	chinese string
	literal string // the longest text between the verbs; searching for it is much faster than the pattern
}

var (
	texts   = Table{} // without verbs
	formats Table     // with verbs
	chinese atomic.Bool

	// compile makes the formats usable. The most specific ones come first: those that begin with the longest text.
	compile = sync.OnceValue(func() (all []format) {
		bySpecificity := func(a, b string) int {
			return cmp.Or(strings.IndexByte(b, '%')-strings.IndexByte(a, '%'), len(b)-len(a), strings.Compare(a, b))
		}
		for _, english := range slices.SortedFunc(maps.Keys(formats), bySpecificity) {
			literal := slices.MaxFunc(verb.Split(english, -1), func(a, b string) int { return len(a) - len(b) })
			all = append(all, format{pattern(english), formats[english], literal})
		}
		return all
	})
)

var verb = regexp.MustCompile(`%[sd]`)

// pattern matches the texts that a format can become.
func pattern(format string) *regexp.Regexp {
	return regexp.MustCompile(`^` + strings.NewReplacer(`%s`, `(\S(?: ?\S)*?)`, `%d`, `([\d,]+)`).Replace(regexp.QuoteMeta(format)) + `$`)
}

// Add adds the texts of a package. Only its initialization may call this.
func Add(table Table) struct{} {
	if formats == nil {
		formats = Table{}
	}
	for english, text := range table {
		if verb.MatchString(english) {
			formats[english] = text
		} else {
			texts[english] = text
		}
	}
	return struct{}{}
}

// Use sets the language of the output: "zh", or anything that begins with it in any case, for Chinese. No run may be in
// progress.
func Use(language string) { chinese.Store(strings.HasPrefix(strings.ToLower(language), "zh")) }

// Chinese reports whether the output is Chinese.
func Chinese() bool { return chinese.Load() }

// Language returns the language of the output, for Use.
func Language() string {
	if Chinese() {
		return "zh"
	}
	return "en"
}

// Text returns a text in the language of the output. Without a translation, it stays English.
func Text(english string) string {
	if !Chinese() {
		return english
	}
	return InChinese(english)
}

// InChinese returns the Chinese text. Without a translation, it stays English.
func InChinese(english string) string {
	if text, found := texts[english]; found {
		return text
	}
	for _, f := range compile() {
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

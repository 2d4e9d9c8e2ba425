// Package i18n writes the lab's messages in the language of the output. A message is an English text or format, and
// the catalogue has its translation.
//
// The message of Text, Sprintf, Errorf, Mark and Error must be a constant, so that a test can compare the messages with
// the catalogue. Arguments are not translated. Nothing may be decided by a text that this package has returned.
//
// A text in a table is marked with Mark, and translated with Lookup where it is printed. A template of the web page uses
// {{text "..."}}, and a script localize('...'). If one English text needs two translations, TextIn gives it a context.
package i18n

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"sync/atomic"
)

var chinese atomic.Bool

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

// Text returns a message in the language of the output.
func Text(message string) string { return Lookup(message) }

// TextIn is Text for a message whose translation depends on its context, such as "yes". The catalogue has a line
// "msgctxt" before it. The context must be a constant, too.
func TextIn(context, message string) string {
	if !Chinese() {
		return message
	}
	return cmp.Or(Catalogue()[inContext(context, message)], message)
}

// Sprintf is fmt.Sprintf with a translated format.
func Sprintf(format string, args ...any) string {
	if !Chinese() {
		return fmt.Sprintf(format, args...) // go vet recognizes this call, and checks the callers
	}
	return fmt.Sprintf(Lookup(format), args...)
}

// Count returns the message of Mark that fits a number. none is for 0 and less, and many is a format for the number.
func Count(n int, none, one, many string) string {
	switch {
	case n <= 0:
		return Lookup(none)
	case n == 1:
		return Lookup(one)
	}
	return fmt.Sprintf(Lookup(many), n)
}

// Errorf is fmt.Errorf with a translated format.
func Errorf(format string, args ...any) error {
	if !Chinese() {
		return fmt.Errorf(format, args...)
	}
	return fmt.Errorf(Lookup(format), args...)
}

// Error is an error for a package variable, which exists before the language is set.
type Error string

// Error returns the message in the language of the output.
func (e Error) Error() string { return Lookup(string(e)) }

// Mark returns a message unchanged. It is for a table, which exists before the language is set: Lookup translates the
// message when it is printed.
func Mark(message string) string { return message }

// MarkIn is Mark for a message that has a context, as in TextIn. Only Lookup makes its result readable.
func MarkIn(context, message string) string { return inContext(context, message) }

// Lookup returns a message of Mark or MarkIn in the language of the output. Any other text stays as it is.
func Lookup(marked string) string {
	if Chinese() {
		if translation, found := Catalogue()[marked]; found {
			return translation
		}
	}
	return Message(marked)
}

// Message returns the English text of a message of Mark or MarkIn.
func Message(marked string) string {
	if _, message, found := strings.Cut(marked, inContext("", "")); found {
		return message
	}
	return marked
}

// Capitalize begins an English sentence with a capital letter. A Chinese one may begin with a name. Don't use it for a text
// that may begin with a user's path or name.
func Capitalize(sentence string) string {
	if Chinese() {
		return sentence
	}
	return strings.ToUpper(sentence[:1]) + sentence[1:]
}

// localizeCall matches a call of the function with which the script of a web page translates a message.
var localizeCall = regexp.MustCompile(`\blocalize\('([^'\\]*)'[,)]`)

// ScriptMessages returns the messages of JavaScript code. Each is a literal in single quotes, without backslashes, and
// the first argument of localize.
func ScriptMessages(source string) (messages []string) {
	for _, call := range localizeCall.FindAllStringSubmatch(source, -1) {
		messages = append(messages, call[1])
	}
	return messages
}

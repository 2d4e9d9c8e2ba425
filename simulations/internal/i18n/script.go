package i18n

import "regexp"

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

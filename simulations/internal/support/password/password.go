// Package password masks the passwords in addresses of Redis servers. A user's code can read REDIS_URL, so anything that it
// prints or returns may quote one. The same word outside an address stays as it is.
package password

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"
)

const mask = "xxxxx" // as in url.URL.Redacted

var (
	// inAddress finds the password of a well-formed address, which extends to the last @ before the path.
	inAddress = regexp.MustCompile(`(?i)((?:rediss?|unix)://[^\s:/?#"\[]*:)[^\s/?#"]+@`)
	// inVariable finds the password and the host in REDIS_URL, even if the user has not escaped some characters.
	inVariable = regexp.MustCompile(`(?s)^(?:\w+://[^:]*)?:(.+)(@[^:/?]*)`)
	jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
)

// Mask returns the text with the password of every address masked. It also recognizes REDIS_URL if that is malformed, is
// quoted by %q or has lost its scheme.
func Mask(text string) string {
	if !strings.Contains(text, "@") {
		return text
	}
	if found := inVariable.FindStringSubmatch(os.Getenv("REDIS_URL")); found != nil {
		secret, host := found[1], found[2]
		quoted := strconv.Quote(secret)
		for _, form := range []string{secret, quoted[1 : len(quoted)-1]} {
			text = strings.ReplaceAll(text, ":"+form+host, ":"+mask+host)
		}
	}
	return inAddress.ReplaceAllString(text, "${1}"+mask+"@")
}

// MaskJSON applies Mask to each string of a JSON document. It decodes them first, because JSON escapes some characters.
func MaskJSON(document []byte) []byte {
	if !bytes.Contains(document, []byte("@")) {
		return document
	}
	return jsonString.ReplaceAllFunc(document, func(literal []byte) []byte {
		var text string
		if json.Unmarshal(literal, &text) == nil {
			literal, _ = json.Marshal(Mask(text))
		}
		return literal
	})
}

// Writer applies Mask to output that arrives in pieces. It holds back an unfinished word, which may become an address.
// Call Flush after the last Write.
type Writer struct {
	To   io.Writer
	word string
}

// longestWord limits what a Writer holds back of endless output.
const longestWord = 4096

func (w *Writer) Write(p []byte) (int, error) {
	text := w.word + string(p)
	end := len(strings.TrimRightFunc(text, func(r rune) bool { return ' ' < r && r <= '~' }))
	if len(text)-end > longestWord {
		text = Mask(text) // the cut may fall inside an address
		end = max(len(text)-longestWord, 0)
	}
	w.word = text[end:]
	_, err := io.WriteString(w.To, Mask(text[:end]))
	return len(p), err
}

// Flush writes the last word.
func (w *Writer) Flush() error {
	_, err := io.WriteString(w.To, Mask(w.word))
	w.word = ""
	return err
}

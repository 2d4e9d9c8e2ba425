// Package password masks the passwords in addresses of Redis servers. A user's code can read REDIS_URL, so anything that it
// prints or returns may quote one. The same word outside an address stays as it is.
package password

import (
	"bytes"
	"encoding/json"
	"io"
	"net/url"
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
	// address finds an address with its query, and inQuery the password there. JSON may have escaped the & before it.
	address    = regexp.MustCompile(`(?i)(?:rediss?|unix)://[!#-~]+`)
	inQuery    = regexp.MustCompile(`(?i)((?:[?&]|\\u0026)password=)([^&]+)`)
	jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
)

// Mask returns the text with the password of every address masked. It also recognizes REDIS_URL if that is malformed, is
// quoted by %q or JSON, has lost its scheme or was rebuilt with the decoded password.
func Mask(text string) string {
	if !strings.ContainsAny(text, "@=") {
		return text
	}
	for _, form := range variableForms() {
		text = strings.ReplaceAll(text, form.plain, form.masked)
	}
	text = inAddress.ReplaceAllString(text, "${1}"+mask+"@")
	return address.ReplaceAllStringFunc(text, func(found string) string { return inQuery.ReplaceAllString(found, "${1}"+mask) })
}

// A form is one spelling of REDIS_URL's password, with enough of the address to tell it from an ordinary word.
type form struct{ plain, masked string }

// variableForms returns the forms of the query first, because inVariable takes an @ there for the end of a password.
func variableForms() (forms []form) {
	add := func(before, secret, after string) {
		inJSON, _ := json.Marshal(secret)
		for _, quoted := range []string{strconv.Quote(secret), string(inJSON), `"` + secret + `"`} {
			forms = append(forms, form{before + quoted[1:len(quoted)-1] + after, before + mask + after})
		}
	}
	variable := os.Getenv("REDIS_URL")
	for _, found := range inQuery.FindAllStringSubmatch(variable, -1) {
		add(found[1], found[2], "")
		add(strings.Replace(found[1], "&", `\u0026`, 1), found[2], "")
	}
	if found := inVariable.FindStringSubmatch(variable); found != nil {
		add(":", found[1], found[2])
	}
	if u, err := url.Parse(variable); err == nil {
		if decoded, _ := u.User.Password(); decoded != "" {
			add(":", decoded, "@"+strings.Split(u.Host, ":")[0])
		}
	}
	return forms
}

// MaskJSON applies Mask to each string of a JSON document. It decodes them first, because JSON escapes some characters.
func MaskJSON(document []byte) []byte {
	if !bytes.Contains(document, []byte("@")) && !bytes.Contains(bytes.ToLower(document), []byte("password=")) {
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
	text, forms := w.word+string(p), variableForms()
	end := len(text)
	for end > 0 && endsInWord(text[:end], forms) {
		end--
	}
	if len(text)-end > longestWord {
		text = Mask(text) // the cut may fall inside an address
		end = max(len(text)-longestWord, 0)
	}
	w.word = text[end:]
	_, err := io.WriteString(w.To, Mask(text[:end]))
	return len(p), err
}

// endsInWord reports whether text ends in an unfinished word. A form counts as one word, even if it has spaces or isn't ASCII.
func endsInWord(text string, forms []form) bool {
	for _, form := range forms {
		for n := 1; n < len(form.plain); n++ {
			if strings.HasSuffix(text, form.plain[:n]) {
				return true
			}
		}
	}
	return ' ' < text[len(text)-1] && text[len(text)-1] <= '~'
}

// Flush writes the last word.
func (w *Writer) Flush() error {
	_, err := io.WriteString(w.To, Mask(w.word))
	w.word = ""
	return err
}

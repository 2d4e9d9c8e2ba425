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
	"slices"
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

// variableForms returns each password of REDIS_URL in both places of an address, because a lock may rebuild it.
func variableForms() (forms []form) {
	secrets, hosts := parseVariable()
	for _, secret := range secrets {
		inJSON, _ := json.Marshal(secret)
		for _, quoted := range slices.Compact([]string{strconv.Quote(secret), string(inJSON), `"` + secret + `"`}) {
			spelling := quoted[1 : len(quoted)-1]
			for _, before := range []string{"?password=", "&password=", `\u0026password=`} {
				forms = append(forms, form{before + spelling, before + mask})
			}
			for _, host := range hosts {
				forms = append(forms, form{":" + spelling + host, ":" + mask + host})
			}
		}
	}
	return forms
}

// parseVariable returns the passwords of REDIS_URL, as typed and decoded, and its host after an @. The host is ambiguous if
// the user has not escaped some characters.
func parseVariable() (secrets, hosts []string) {
	variable := os.Getenv("REDIS_URL")
	for _, found := range inQuery.FindAllStringSubmatch(variable, -1) { // first, because inVariable can end inside one
		decoded, _ := url.QueryUnescape(found[2])
		secrets = append(secrets, found[2], decoded)
	}
	if found := inVariable.FindStringSubmatch(variable); found != nil {
		secrets, hosts = append(secrets, found[1]), append(hosts, found[2])
	}
	if u, err := url.Parse(variable); err == nil {
		decoded, _ := u.User.Password()
		secrets, hosts = append(secrets, decoded), append(hosts, "@"+strings.Split(u.Host, ":")[0])
	}
	secrets = slices.DeleteFunc(secrets, func(secret string) bool { return secret == "" })
	return slices.Compact(secrets), slices.Compact(hosts)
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
	if last := text[len(text)-1]; ' ' < last && last <= '~' {
		return true
	}
	for _, form := range forms {
		for n := 1; n < len(form.plain); n++ {
			if strings.HasSuffix(text, form.plain[:n]) {
				return true
			}
		}
	}
	return false
}

// Flush writes the last word.
func (w *Writer) Flush() error {
	_, err := io.WriteString(w.To, Mask(w.word))
	w.word = ""
	return err
}

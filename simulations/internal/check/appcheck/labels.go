package appcheck

import (
	"fmt"
	"reflect"
	"strings"
	"unicode"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// labels maps each random word to the process that has sent it first: "A's". Other values are shown as they are.
type labels map[string]string

func (l labels) Register(p *faultsim.Process, cmd redis.Cmder) {
	args := cmd.Args()[1:]
	if strings.HasPrefix(cmd.Name(), "eval") && len(args) > 0 {
		args = args[1:] // without the script
	}
	for _, arg := range args {
		l.register(p, faultsim.ArgText(arg))
	}
}

func (l labels) register(p *faultsim.Process, value string) {
	for word := range strings.FieldsFuncSeq(value, separatesWords) {
		if l[word] == "" && looksRandom(word) {
			l[word] = p.Name + "'s"
		}
	}
}

// labelLost labels the arguments of a command that has not reached Redis, and was therefore not registered.
func (l labels) labelLost(p *faultsim.Process, c trace.Command) {
	for i, arg := range c.Args {
		if isScript := i == 0 && strings.HasPrefix(c.Name, "eval"); !isScript {
			l.register(p, arg)
			c.Args[i] = l.Argument(arg)
		}
	}
	for _, inner := range c.Transaction {
		l.labelLost(p, inner)
	}
}

// SortKey has all arguments, so that "A2" means the same goroutine in every run.
func (labels) SortKey(cmd redis.Cmder) string {
	var text strings.Builder
	for _, arg := range cmd.Args() {
		text.WriteString(withoutRandomWords(faultsim.ArgText(arg)) + " ")
	}
	if cmd.Name() == "evalsha" && len(cmd.Args()) > 1 { // the SHA-1 only looks random
		text.WriteString(faultsim.ArgText(cmd.Args()[1]))
	}
	return text.String()
}

func withoutRandomWords(text string) string {
	for word := range strings.FieldsFuncSeq(text, separatesWords) {
		if looksRandom(word) {
			text = strings.Replace(text, word, "", 1)
		}
	}
	return text
}

func (l labels) Argument(value string) string {
	const longest = 256 // longer values are scripts, or are cut off in a timeline
	if len(value) < trace.LongTokenLength || len(value) > longest {
		return value
	}
	for word := range strings.FieldsFuncSeq(value, separatesWords) {
		if label := l[word]; label != "" {
			value = strings.Replace(value, word, label, 1)
		}
	}
	return value
}

func (l labels) Reply(cmd redis.Cmder, value string) string {
	if value == faultsim.OtherReply {
		if val := reflect.ValueOf(cmd).MethodByName("Val"); val.IsValid() { // each type of command has its own
			value = fmt.Sprint(val.Call(nil)[0])
		}
	}
	return l.Argument(value)
}

func separatesWords(r rune) bool {
	inWord := unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("_+/=-", r)
	return r > unicode.MaxASCII || !inWord
}

// looksRandom accepts UUIDs and random bytes in base 16, 32 or 64. It rejects numbers, and most names.
func looksRandom(word string) bool {
	const shortest = 20
	if len(word) < shortest || !strings.ContainsFunc(word, unicode.IsLetter) {
		return false
	}
	upper, digits := 0, 0
	for _, r := range word {
		if unicode.IsUpper(r) {
			upper++
		} else if unicode.IsDigit(r) {
			digits++
		}
	}
	hexadecimal := strings.Trim(word, "0123456789abcdef-") == ""
	encoded := upper >= 2 && upper+digits >= 5
	return hexadecimal || encoded
}

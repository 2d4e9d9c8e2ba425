package contract

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/redis/go-redis/v9"
)

// describeCommand names the arguments of a script as Lua does.
func describeCommand(cmd redis.Cmder) string {
	args := cmd.Args()
	words := []string{strings.ToUpper(cmd.Name())}
	keys, isScript := 0, false
	if strings.HasPrefix(cmd.Name(), "eval") && len(args) > 2 {
		keys, isScript = args[2].(int)
	}
	if !isScript {
		return strings.Join(append(words, describeArgs(cmd)...), " ")
	}
	words[0] = "EVAL"
	for i, arg := range args[3:] {
		name := fmt.Sprintf("KEYS[%d]", i+1)
		if i >= keys {
			name = fmt.Sprintf("ARGV[%d]", i+1-keys)
		}
		words = append(words, name+" = "+describeValue(arg))
	}
	return strings.Join(words, " ")
}

// describeArgs returns the arguments that follow the command's name.
func describeArgs(cmd redis.Cmder) (args []string) {
	for _, arg := range cmd.Args()[1:] {
		args = append(args, describeValue(arg))
	}
	return args
}

// describeValue returns an argument as go-redis sends it.
func describeValue(arg any) string {
	if d, ok := arg.(time.Duration); ok {
		return fmt.Sprintf("%d (time.Duration)", d.Nanoseconds())
	}
	if text, ok := arg.([]byte); ok {
		arg = string(text)
	}
	return printable(fmt.Sprint(arg))
}

// printable quotes a text that a terminal cannot show in one line, such as a token of random bytes, and an empty one.
func printable(text string) string {
	if text == "" || !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return strconv.Quote(text)
	}
	return text
}

// describeReply calls Val, which every type of command has with a result of its own type.
func describeReply(cmd redis.Cmder, err error) string {
	if ttl, ok := cmd.(*redis.DurationCmd); ok && err == nil && ttl.Val() < 0 {
		return fmt.Sprint(ttl.Val().Nanoseconds()) // go-redis returns Redis's -1 and -2 as nanoseconds
	}
	switch value := reflect.ValueOf(cmd).MethodByName("Val"); {
	case errors.Is(err, redis.Nil):
		return "nil"
	case err != nil:
		return strings.Join(strings.Fields(err.Error()), " ")
	case value.IsValid():
		return printable(fmt.Sprint(value.Call(nil)[0]))
	}
	return "OK"
}

// commandNames names a command, or all those of a pipeline, without their arguments.
func commandNames(cmds []redis.Cmder) string {
	var names []string
	for _, cmd := range cmds {
		name, _, _ := strings.Cut(describeCommand(cmd), " ")
		names = append(names, name)
	}
	return strings.Join(names, " + ")
}

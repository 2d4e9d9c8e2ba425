package external

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/redis/go-redis/v9"
)

// request is what a program sends at once: a command, or several in a pipeline or in a transaction.
type request struct {
	commands    [][]string
	transaction bool // EXEC has followed the commands
	queued      bool // the commands have followed MULTI, and only the last one has no reply yet
	from        origin
	answer      chan reply
}

// origin is a connection of the program, with its state at the time of a request.
type origin struct {
	*connection
	version      int // of the protocol
	transactions int // how many have ended with EXEC or DISCARD
}

// reply has the reply to each command. A transaction has one reply, which is a list.
type reply struct {
	values     []any
	err        string // the reply to everything
	first      error  // the first error among the replies
	disconnect bool   // the connection breaks instead
	arrived    bool   // Redis has executed the request, and err stands for a lost reply
}

// readCommand reads a command in the format of Redis: a list of strings.
func readCommand(r *bufio.Reader) ([]string, error) {
	count, err := readLength(r, '*')
	if err != nil {
		return nil, err
	}
	command := make([]string, count)
	for i := range command {
		size, err := readLength(r, '$')
		if err != nil {
			return nil, err
		}
		text := make([]byte, size+2)
		if _, err := io.ReadFull(r, text); err != nil {
			return nil, err
		}
		command[i] = string(text[:size])
	}
	return command, nil
}

func readLength(r *bufio.Reader, kind byte) (int, error) {
	line, err := r.ReadString('\n')
	if err != nil {
		return 0, err
	}
	n, err := strconv.Atoi(strings.TrimSpace(line[1:]))
	if err != nil || line[0] != kind || n < 0 || n > 1<<29 {
		return 0, fmt.Errorf("%.20q is not a Redis command", line)
	}
	return n, nil
}

// status is a reply without the length of a text, such as OK.
type status string

// noList is the reply to BLPOP after its time limit.
type noList struct{}

// encode returns a command in the format of Redis.
func encode(command []string) []byte {
	var text bytes.Buffer
	fmt.Fprintf(&text, "*%d\r\n", len(command))
	for _, arg := range command {
		write(&text, arg, 2)
	}
	return text.Bytes()
}

// write writes a value as Redis does. version is that of the protocol: 2 or 3.
func write(w *bytes.Buffer, value any, version int) {
	switch v := value.(type) {
	case nil:
		w.WriteString(map[bool]string{false: "$-1\r\n", true: "_\r\n"}[version == 3])
	case noList:
		w.WriteString(map[bool]string{false: "*-1\r\n", true: "_\r\n"}[version == 3])
	case status:
		fmt.Fprintf(w, "+%s\r\n", string(v))
	case int64:
		fmt.Fprintf(w, ":%d\r\n", v)
	case encoded:
		w.Write(v)
	case error:
		fmt.Fprintf(w, "-%s\r\n", strings.ReplaceAll(v.Error(), "\n", " "))
	case string:
		fmt.Fprintf(w, "$%d\r\n%s\r\n", len(v), v)
	case []any:
		fmt.Fprintf(w, "*%d\r\n", len(v))
		for _, one := range v {
			write(w, one, version)
		}
	case map[any]any:
		if version == 3 {
			fmt.Fprintf(w, "%%%d\r\n", len(v))
		} else {
			fmt.Fprintf(w, "*%d\r\n", 2*len(v))
		}
		for _, key := range slices.SortedFunc(maps.Keys(v), func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) }) {
			write(w, key, version)
			write(w, v[key], version)
		}
	default:
		panic(fmt.Sprintf("%T is no type of a reply", value))
	}
}

// encoded is a reply as the server has sent it.
type encoded []byte

// serverReply is a reply for the program, and for the trace.
type serverReply struct {
	text  encoded
	value any // as in RESP2, so that a trace does not depend on the protocol: nil, int64, string, serverError or []any
}

// serverError is an error with which the server has replied.
type serverError string

func (e serverError) Error() string { return string(e) }

// RedisError makes it a redis.Error.
func (serverError) RedisError() {}

// readReply reads a reply in RESP2 or RESP3.
func readReply(in *bufio.Reader) (r serverReply, err error) {
	r.value, err = r.read(in)
	return r, err
}

// read returns the next value, and appends its text.
func (r *serverReply) read(in *bufio.Reader) (value any, err error) {
	line, err := in.ReadString('\n')
	if err != nil {
		return nil, err
	}
	r.text = append(r.text, line...)
	kind, rest := line[0], strings.TrimSuffix(line[1:], "\r\n")
	switch kind {
	case '+', ',', '(':
		return rest, nil
	case '-':
		return serverError(rest), nil
	case '_':
		return nil, nil
	case '#':
		return int64(strings.Count(rest, "t")), nil
	}
	n, err := strconv.ParseInt(rest, 10, 64)
	switch {
	case err != nil || !strings.ContainsRune(":$=*~>%", rune(kind)):
		return nil, fmt.Errorf("%.20q is not a reply of Redis", line)
	case kind == ':':
		return n, nil
	case n < 0:
		return nil, nil
	case kind == '$' || kind == '=':
		text := make([]byte, n+2)
		_, err := io.ReadFull(in, text)
		r.text = append(r.text, text...)
		return string(text[:n]), err
	case kind == '%':
		n *= 2
	}
	values := make([]any, n)
	for i := range values {
		values[i], err = r.read(in)
		if err != nil {
			return nil, err
		}
	}
	return values, nil
}

// store gives a command the value of its reply, as go-redis does.
func store(cmd *redis.Cmd, value any) {
	err, _ := value.(error)
	if value == nil {
		err = redis.Nil
	}
	if err != nil {
		value = nil
	}
	cmd.SetVal(value)
	cmd.SetErr(err)
}

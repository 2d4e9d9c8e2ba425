// Package resp reads and writes the Redis protocol, in versions 2 and 3.
package resp

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// ReadCommand reads a command in the format of Redis: a list of strings.
func ReadCommand(r *bufio.Reader) ([]string, error) {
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

// ErrIncomplete means that the data ends before its first command does.
var ErrIncomplete = errors.New("the command is not complete")

// CutCommand removes the first command from data. It returns ErrIncomplete if the rest of the command is still to come, and
// another error if data is not a command.
func CutCommand(data []byte) (command []string, rest []byte, err error) {
	unread := bytes.NewReader(data)
	in := bufio.NewReader(unread)
	command, err = ReadCommand(in)
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		err = ErrIncomplete
	}
	return command, data[len(data)-unread.Len()-in.Buffered():], err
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

// Status is a reply without the length of a text, such as OK.
type Status string

// NoList is the reply to BLPOP after its time limit.
type NoList struct{}

// Encode returns a command in the format of Redis.
func Encode(command []string) []byte {
	var text bytes.Buffer
	fmt.Fprintf(&text, "*%d\r\n", len(command))
	for _, arg := range command {
		Write(&text, arg, 2)
	}
	return text.Bytes()
}

// Write writes a value as Redis does. version is that of the protocol: 2 or 3.
func Write(w *bytes.Buffer, value any, version int) {
	switch v := value.(type) {
	case nil:
		w.WriteString(map[bool]string{false: "$-1\r\n", true: "_\r\n"}[version == 3])
	case NoList:
		w.WriteString(map[bool]string{false: "*-1\r\n", true: "_\r\n"}[version == 3])
	case Status:
		fmt.Fprintf(w, "+%s\r\n", string(v))
	case int64:
		fmt.Fprintf(w, ":%d\r\n", v)
	case Encoded:
		w.Write(v)
	case error:
		fmt.Fprintf(w, "-%s\r\n", strings.ReplaceAll(v.Error(), "\n", " "))
	case string:
		fmt.Fprintf(w, "$%d\r\n%s\r\n", len(v), v)
	case []any:
		fmt.Fprintf(w, "*%d\r\n", len(v))
		for _, one := range v {
			Write(w, one, version)
		}
	case map[any]any:
		if version == 3 {
			fmt.Fprintf(w, "%%%d\r\n", len(v))
		} else {
			fmt.Fprintf(w, "*%d\r\n", 2*len(v))
		}
		for _, key := range slices.SortedFunc(maps.Keys(v), func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) }) {
			Write(w, key, version)
			Write(w, v[key], version)
		}
	default:
		panic(fmt.Sprintf("%T is no type of a reply", value))
	}
}

// Encoded is a reply as the server has sent it.
type Encoded []byte

// Reply is a reply of a server, both as it was sent and decoded.
type Reply struct {
	Text  Encoded
	Value any // as in RESP2, whatever the protocol: nil, int64, string, Error or []any
}

// Error is an error with which the server has replied.
type Error string

func (e Error) Error() string { return string(e) }

// RedisError makes it a redis.Error.
func (Error) RedisError() {}

// ReadReply reads a reply in RESP2 or RESP3.
func ReadReply(in *bufio.Reader) (r Reply, err error) {
	r.Value, err = r.read(in)
	return r, err
}

// read returns the next value, and appends its text.
func (r *Reply) read(in *bufio.Reader) (value any, err error) {
	line, err := in.ReadString('\n')
	if err != nil {
		return nil, err
	}
	r.Text = append(r.Text, line...)
	kind, rest := line[0], strings.TrimSuffix(line[1:], "\r\n")
	switch kind {
	case '+', ',', '(':
		return rest, nil
	case '-':
		return Error(rest), nil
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
		r.Text = append(r.Text, text...)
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

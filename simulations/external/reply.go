package external

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/redis/go-redis/v9"
)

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

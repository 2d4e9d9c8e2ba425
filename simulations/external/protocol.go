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
	disconnect bool   // the connection breaks instead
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

//go:build ignore

// This file makes a program of an adapter (program.go): it receives the calls of the lab, and passes them to the lock.
// It is compiled in the user's project, so it needs only the standard library of Go 1.16, and its names begin with "lab".
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// labAddress is the host and port of the only Redis server that the lock may use.
var labAddress = labServer()

// labLock has the calls of one lock object. The adapter's function newLabLock returns it.
type labLock struct {
	// Try returns false at once if another process holds the lock.
	Try    func(ctx context.Context, ttl time.Duration) (bool, error)
	Unlock func(ctx context.Context) error

	// These are optional.
	Lock  func(ctx context.Context, ttl time.Duration) error // waits until the deadline of ctx
	Token func() int64                                       // the fencing token of the last acquisition
	Lost  func() bool                                        // whether the holder must stop
}

// labServer ends the program unless the lab has started it: an empty address is localhost for most clients.
func labServer() string {
	host, port := os.Getenv("REDIS_HOST"), os.Getenv("REDIS_PORT")
	if host == "" || port == "" {
		labCheck(errors.New("REDIS_HOST and REDIS_PORT are not set: start this program with make judge"))
	}
	return net.JoinHostPort(host, port)
}

func labCheck(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func main() {
	connection, err := net.Dial("tcp", labAddress)
	labCheck(err)
	lab := labConnection{connection, bufio.NewReader(connection)}
	var holder labHolder
	for call := os.Getenv(labPendingCall); ; call = "" {
		if call == "" {
			call = lab.do("BLPOP", "lab:calls", "0")
			labRestartIfLeaking(call)
		}
		lab.do("RPUSH", "lab:results", holder.answer(call))
	}
}

// labHolder has the current lock object.
type labHolder struct {
	labLock
	acquired bool               // at least once
	endWait  context.CancelFunc // of the last wait; nil: there was none
}

// answer makes a call such as "try 10000", and returns its result.
func (h *labHolder) answer(call string) string {
	name := strings.Fields(call)[0]
	argument := strings.TrimPrefix(call, name+" ")
	var ttl, limit time.Duration
	fmt.Sscan(argument, &ttl, &limit) // as many as the call has
	ttl, limit = ttl*time.Millisecond, limit*time.Millisecond

	var result interface{} = "ok"
	var err error
	switch name {
	case "new":
		result, err = h.create(argument)
	case "try":
		result, err = h.Try(context.Background(), ttl)
	case "lock":
		result, err = h.wait(ttl, limit)
	case "unlock":
		err = h.unlock()
	case "token":
		result = h.Token()
	case "lost":
		result = h.Lost()
	default:
		err = errors.New("unknown call " + name)
	}
	if err != nil {
		return "error " + err.Error()
	}
	if name == "try" || name == "lock" {
		h.acquired = h.acquired || result == true
	}
	return fmt.Sprint(result)
}

// unlock also calls a lock that was never acquired, which must not release the lock of another process. An adapter often
// has no handle then, so a panic is only an error.
func (h *labHolder) unlock() (err error) {
	if !h.acquired {
		defer func() {
			if panicked := recover(); panicked != nil {
				err = fmt.Errorf("the lock was never acquired: %v", panicked)
			}
		}()
	}
	return h.Unlock(context.Background())
}

// create replaces the lock object, and returns "ok" with its optional calls.
func (h *labHolder) create(name string) (string, error) {
	if h.endWait != nil {
		h.endWait()
	}
	h.acquired = false
	h.labLock = newLabLock(name)
	if h.Try == nil || h.Unlock == nil {
		return "", errors.New("newLabLock must set Try and Unlock")
	}
	result := "ok"
	if h.Lock != nil {
		result += " lock"
	}
	if h.Token != nil {
		result += " token"
	}
	if h.Lost != nil {
		result += " lost"
	}
	return result, nil
}

// wait returns false if the time limit ends first. The context outlives the call, because a watchdog may use it.
func (h *labHolder) wait(ttl, limit time.Duration) (bool, error) {
	deadline := time.Now().Add(limit)
	var ctx context.Context
	ctx, h.endWait = context.WithDeadline(context.Background(), deadline)
	err := h.Lock(ctx, ttl)
	if err != nil && (errors.Is(err, context.DeadlineExceeded) || !time.Now().Before(deadline)) {
		return false, nil
	}
	return err == nil, err
}

// labPendingCall is the environment variable with the call that a restarted program answers first.
const labPendingCall = "LAB_PENDING_CALL"

// labRestartIfLeaking replaces the process before a new run if it has many open files. A lock that creates its own client
// often cannot close it, and there are thousands of runs. On Windows, this does nothing.
func labRestartIfLeaking(call string) {
	const mostFiles = 200
	if !strings.HasPrefix(call, "new ") {
		return
	}
	if files, _ := os.ReadDir("/dev/fd"); len(files) > mostFiles {
		self, err := os.Executable()
		labCheck(err)
		labCheck(os.Setenv(labPendingCall, call))
		labCheck(syscall.Exec(self, os.Args, os.Environ()))
	}
}

// labConnection is for the calls and their results. It is separate from the lock's client, and has no time limit.
type labConnection struct {
	io.Writer
	replies *bufio.Reader
}

// do sends a command, and returns its reply, or the last element of that.
func (c labConnection) do(words ...string) string {
	command := fmt.Sprintf("*%d\r\n", len(words))
	for _, word := range words {
		command += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
	}
	_, err := io.WriteString(c, command)
	labCheck(err)
	return c.read()
}

func (c labConnection) read() (reply string) {
	line, err := c.replies.ReadString('\n')
	labCheck(err)
	kind, text := line[0], strings.TrimSpace(line[1:])
	size, _ := strconv.Atoi(text)
	switch {
	case kind == '-' || size < 0:
		labCheck(errors.New("the lab has no more calls: " + text))
	case kind == '*':
		for i := 0; i < size; i++ {
			reply = c.read()
		}
		return reply
	case kind == '$':
		data := make([]byte, size+len("\r\n"))
		_, err = io.ReadFull(c.replies, data)
		labCheck(err)
		return string(data[:size])
	}
	return text
}

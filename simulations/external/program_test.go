package external

import (
	"net"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The program is killed while one of its connections waits for the next call, and others wait for replies.
func TestKilledProcessLeavesNoGoroutine(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p := newProcess()
	p.listener = listener
	go p.accept()
	p.inRun.Store(true)
	p.inCall.Store(true)
	for _, command := range []string{
		"*3\r\n$5\r\nBLPOP\r\n$9\r\nlab:calls\r\n$1\r\n0\r\n", "*2\r\n$3\r\nGET\r\n$1\r\na\r\n", "*2\r\n$3\r\nGET\r\n$1\r\nb\r\n",
	} {
		conn, err := net.Dial("tcp", listener.Addr().String())
		require.NoError(t, err)
		defer conn.Close()
		_, err = conn.Write([]byte(command))
		require.NoError(t, err)
	}
	<-p.requests // the lab does not answer this one
	require.Positive(t, connections())
	p.kill()
	require.Eventually(t, func() bool { return connections() == 0 }, time.Minute, 10*time.Millisecond)
}

// connections returns how many connections are served.
func connections() int {
	stacks := make([]byte, 1<<20)
	return strings.Count(string(stacks[:runtime.Stack(stacks, true)]), "external.(*connection).serve(")
}

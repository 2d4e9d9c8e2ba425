package realredis_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
)

// dnsQueries counts the DNS queries that this package's tests have attempted.
var dnsQueries atomic.Int32

// Every DNS query in this package's tests fails at once, at both test levels. go-redis looks up the name "FailoverClient"
// whenever it creates a Sentinel client, and a slow answer from the machine's DNS would outlast a rule's lease.
func init() {
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		dnsQueries.Add(1)
		return nil, errors.New("the test has no DNS")
	}}
}

// Every error names the problem, and does not contain the password.
func TestFromEnvironmentRejectsBadURLs(t *testing.T) {
	testlevel.Long(t) // the client retries for seconds, within a timeout
	wrong, _ := fakeServer(t, "-WRONGPASS invalid username-password pair for s3cret\r\n")
	old, _ := fakeServer(t, "-ERR Error running script: @user_script: 1: Unknown Redis command called from script\r\n")
	readonly, _ := fakeServer(t, "-READONLY You can't write against a read only replica.\r\n")
	cluster, _ := fakeServer(t, "-MOVED 1 "+readonly+"\r\n")
	for url, want := range map[string]string{
		"unix://u:s3cret@" + closedSocket(t):     "connection refused",
		"unix://u:s3cret@" + t.TempDir() + "/no": "no such file",
		"redis://u:s3cret@" + wrong:              "WRONGPASS (reply of the server)",
		"redis://u:s3cret@" + old:                "Redis 7.0",
		"redis://u:s3cret@" + cluster + "/0":     "Cluster",
		"redis://u:s3cret@" + readonly:           "READONLY",
		"redis://u:s3cret@no..host/":             "no such host", // no host can have this name
	} {
		t.Run(want, func(t *testing.T) { requireRejected(t, url, want) })
	}
	t.Setenv("REDIS_URL", "")
	server, err := realredis.FromEnvironment()
	require.NoError(t, err)
	require.Nil(t, server, "the races are simulated")
}

// A URL in which the password may be in the wrong place is rejected before any connection or DNS query.
// Where a parser could take the user and the password for a host and a port, they are those of the test's server.
func TestFromEnvironmentRejectsMalformedURLsBeforeDialling(t *testing.T) {
	queries := dnsQueries.Load()
	server, connections := fakeServer(t, "+OK\r\n")
	host, port, err := net.SplitHostPort(server)
	require.NoError(t, err)
	for _, url := range []string{
		server,
		"http://u:s3cret@" + server,
		"redis://u:s3cret@" + host + ":port",
		"redis://u:s3cret@" + server + "/ten",
		"redis://u:s3cret@" + server + "?no_such=1",
		"redis://" + host + ":pa/s3cret@" + server,
		"redis://" + server + "/s3cret@" + server,
		"redis://" + server + "#s3cret@" + server,
		"redis://" + server + "?s3cret@" + server,
		"redis://u:s3cret%zz@" + server,
		"redis://:s3cret:" + port, // without a host
		"redis://" + host + ":s3cret:" + port + "/0",
	} {
		requireRejected(t, url, "must have the form redis://")
	}
	require.Zero(t, connections.Load())
	require.Equal(t, queries, dnsQueries.Load())
}

func requireRejected(t *testing.T, url, want string) {
	t.Setenv("REDIS_URL", url)
	_, err := realredis.FromEnvironment()
	require.ErrorContains(t, err, want)
	require.NotContains(t, err.Error(), "s3cret")
}

// closedSocket returns the path of a Unix socket on which no process listens.
func closedSocket(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "redis")
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: path})
	require.NoError(t, err)
	listener.SetUnlinkOnClose(false)
	require.NoError(t, listener.Close())
	return path
}

// fakeServer returns the address of a server that gives the same reply to every command, and counts its
// connections.
func fakeServer(t *testing.T, reply string) (address string, connections *atomic.Int32) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	connections = new(atomic.Int32)
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			connections.Add(1)
			go func() {
				defer conn.Close()
				for lines := bufio.NewScanner(conn); lines.Scan(); {
					if text := lines.Text(); len(text) > 0 && text[0] == '*' {
						fmt.Fprint(conn, reply)
					}
				}
			}()
		}
	}()
	return listener.Addr().String(), connections
}

package external

import (
	"bufio"
	"net"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/resp"
	"redislocklab/simulations/internal/support/testlevel"
)

// A program gets the same bytes through the lab as from Redis, in real time and in the simulation.
func TestRepliesAreUnchanged(t *testing.T) {
	testlevel.Long(t)
	text, err := os.ReadFile("testdata/sequences.txt")
	require.NoError(t, err)
	server := realredis.Start(t)
	direct := server.Client()
	defer direct.Close()
	for line := range strings.Lines(string(text)) {
		sequence, differs := strings.CutPrefix(strings.TrimSpace(line), "~")
		if sequence == "" || sequence[0] == '#' {
			continue
		}
		for _, version := range []string{"2", "3"} {
			play := func(address string) []string {
				require.NoError(t, direct.FlushAll(t.Context()).Err())
				return repliesTo(t, address, version, sequence)
			}
			through := func(client redis.UniversalClient) []string {
				defer client.Close()
				return play(connectThroughLab(t, client))
			}
			want := play(server.Addr())
			require.Equal(t, want, through(server.Client()), "in real time, RESP%s: %s", version, sequence)

			simulated := embedded.New()
			got := through(simulated.Connect())
			simulated.Close()
			if differs {
				require.NotEqual(t, withoutWording(want), withoutWording(got), "the documentation lists this difference: %s", sequence)
			} else {
				require.Equal(t, withoutWording(want), withoutWording(got), "simulated, RESP%s: %s", version, sequence)
			}
		}
	}
}

var word = regexp.MustCompile(`"[^"]*"|\S+`)

// repliesTo returns the replies to a line of testdata/sequences.txt. READ waits for a message.
func repliesTo(t *testing.T, address, version, sequence string) (replies []string) {
	first, second := dial(t, address), dial(t, address)
	for _, c := range []*rawClient{first, second} {
		defer c.Close()
		c.ask("HELLO", version)
	}
	for text := range strings.SplitSeq(sequence, "; ") {
		c := first
		if rest, found := strings.CutPrefix(text, "2>"); found {
			c, text = second, rest
		}
		var command []string
		for _, arg := range word.FindAllString(text, -1) {
			command = append(command, strings.Trim(arg, `"`))
		}
		if text != "READ" {
			c.send(command...)
		}
		replies = append(replies, c.read())
	}
	return replies
}

var wording = regexp.MustCompile(`(?m)^(-[A-Z]+) .*$`)

// withoutWording keeps only the codes of errors.
func withoutWording(replies []string) string {
	return wording.ReplaceAllString(strings.Join(replies, ""), "$1")
}

// rawClient is a connection without a Redis client.
type rawClient struct {
	net.Conn
	t  *testing.T
	in *bufio.Reader
}

func dial(t *testing.T, address string) *rawClient {
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	return &rawClient{conn, t, bufio.NewReader(conn)}
}

func (c *rawClient) send(command ...string) {
	_, err := c.Write(resp.Encode(command))
	require.NoError(c.t, err)
}

func (c *rawClient) read() string {
	reply, err := resp.ReadReply(c.in)
	require.NoError(c.t, err)
	return string(reply.Text)
}

func (c *rawClient) ask(command ...string) string {
	c.send(command...)
	return c.read()
}

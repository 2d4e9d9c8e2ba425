package bubble_test

import (
	"fmt"
	"regexp"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/embedded"
)

// testLock is the environment of a lock that a test defines.
type testLock struct {
	redis.UniversalClient
	server *embedded.Server
	line   *atomic.Int64 // that the *Problem must name
}

// nextLine marks the line below the call as the one that the *Problem must name.
func (l testLock) nextLine() {
	_, _, line, _ := runtime.Caller(1)
	l.line.Store(int64(line) + 1)
}

// runLock runs f in a bubble with an embedded Redis.
func runLock(t *testing.T, f func(t *testing.T, l testLock)) (problem *bubble.Problem, line int64) {
	l := testLock{line: new(atomic.Int64)}
	err := bubble.Run(t, func(t *testing.T) {
		server := embedded.New()
		l := l
		l.server, l.UniversalClient = server, server.Connect()
		defer func() {
			_ = l.Close()
			time.Sleep(5 * time.Second) // the background goroutines of go-redis end
			server.Close()
		}()
		require.NoError(t, l.Ping(t.Context()).Err())
		f(t, l)
	})
	require.False(t, t.Failed())
	if err != nil {
		require.ErrorAs(t, err, &problem)
	}
	return problem, l.line.Load()
}

// want describes a *Problem.
type want struct {
	cause  cause.Cause
	fault  bool
	detail string // that its text has
}

// requireProblem runs f and requires a *Problem that names the marked line of the file.
func requireProblem(t *testing.T, file string, want want, f func(t *testing.T, l testLock)) {
	problem, line := runLock(t, f)
	require.NotNil(t, problem)
	require.Equal(t, want.cause, problem.Cause)
	require.Equal(t, want.fault, problem.Fault)
	require.Equal(t, []string{fmt.Sprintf("%s:%d", file, line)}, position.FindAllString(problem.Text, -1), problem.Text)
	require.Contains(t, problem.Text, want.detail)
	require.NotContains(t, problem.Text, "\n")
}

var position = regexp.MustCompile(`\w+\.go:\d+`)

package articles

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

const (
	lease   = 10 * time.Second
	lockKey = "lock:order"
	moment  = time.Millisecond
	oneYear = 365 * 24 * time.Hour
	noTTL   = time.Duration(-1) // reply of PTTL for a key without a TTL
)

// testBubble is a synctest bubble with an embedded Redis. It shows what a scenario cannot: several locks in
// one process, the value in Redis, and the commands that were sent.
type testBubble struct {
	*testing.T
	redis   redis.UniversalClient // for checks, with no effect on the locks
	connect func() redis.UniversalClient
}

func inBubble(t *testing.T, test func(b testBubble)) {
	t.Helper()
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		test(testBubble{t, connect(), connect})
	})
}

// process has its own client, and a wire that records its commands and can lose a reply.
type process struct {
	client redis.UniversalClient
	*contract.Wire
}

func (b testBubble) process() process {
	client := b.connect()
	return process{client, contract.NewWire(b.T, client)}
}

func (p process) listing() listing { return listing{p.client, lockKey} }

// commands returns the names of all commands that were sent.
func (p process) commands() (names []any) {
	for _, command := range p.Arguments() {
		names = append(names, command[0])
	}
	return names
}

// take calls TryLock, and returns its result.
func (b testBubble) take(lock locks.Locker) bool {
	b.Helper()
	return contract.Takes(b.T, lock, lease)
}

// value returns the value of the lock's key, or "" if there is no key.
func (b testBubble) value() string { return b.redis.Get(b.Context(), lockKey).Val() }

// ttl returns the remaining TTL of the key, or noTTL.
func (b testBubble) ttl() time.Duration { return b.redis.PTTL(b.Context(), lockKey).Val() }

// holdForever sets the key without a TTL, and returns a context that ends after a second.
func (b testBubble) holdForever() context.Context {
	require.NoError(b, b.redis.Set(b.Context(), lockKey, "another process", 0).Err())
	ctx, cancel := context.WithTimeout(b.Context(), time.Second)
	b.Cleanup(cancel)
	return ctx
}

// find returns the lock with that name.
func find(t *testing.T, name string) locks.Subject {
	t.Helper()
	subject, err := simulations.FindSubject(name, Subjects())
	require.NoError(t, err)
	return subject
}

// race returns the race with that name.
func race(t *testing.T, name string) world.Scenario {
	t.Helper()
	scenario, err := simulations.FindScenario(name, simulations.Scenarios())
	require.NoError(t, err)
	return scenario
}

// run runs a scenario with the lock of that name, and judges one promise.
func run(t *testing.T, name string, about oracle.Invariant, scenario func(*world.World)) verdict.Report {
	t.Helper()
	return simulations.Play(t, world.Scenario{Name: t.Name(), About: about, Story: scenario}, find(t, name))
}

// event returns the first event of the process with that text.
func event(t *testing.T, tr trace.Trace, actor, text string) trace.Event {
	t.Helper()
	for _, e := range tr {
		if e.Actor == actor && drawing.Words(e) == text {
			return e
		}
	}
	t.Fatalf("%s has no event %q:\n%s", actor, text, drawing.Lanes(tr))
	return trace.Event{}
}

package explorer

import (
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/preflight"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/locks"
)

// quorumLock sends each command to several servers at once, and waits for all replies.
type quorumLock struct {
	quorum           int  // servers that must grant the lock
	deletesAnyKey    bool // without comparing the token
	dependsOnTheLast bool // it does not unlock if all servers grant the lock, and the first one was the last to do so

	servers []redis.UniversalClient
	token   string
	last    int // server that has granted the lock, from 1
}

func (l quorumLock) subject() locks.Subject {
	return locks.Subject{Name: "quorum", Nodes: 2, Counts: true, NewOn: func(servers []redis.UniversalClient, _ string) locks.Locker {
		lock := l
		lock.servers = servers
		if l.dependsOnTheLast {
			return waitingQuorumLock{&lock}
		}
		return &lock
	}}
}

type waitingQuorumLock struct{ *quorumLock }

func (l waitingQuorumLock) Lock(ctx context.Context, ttl time.Duration) error {
	return lockOnce(ctx, l, ttl)
}

const quorumKey = "lock:{order}"

func (l *quorumLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	l.token = rand.Text()
	granted := l.sendToAll(func(server redis.UniversalClient) bool { return server.SetNX(ctx, quorumKey, l.token, ttl).Val() })
	if granted < len(l.servers) {
		l.last = 0
	}
	if granted >= l.quorum {
		return true, nil
	}
	return false, l.Unlock(ctx)
}

func (l *quorumLock) Unlock(ctx context.Context) error {
	if l.dependsOnTheLast && l.last == 1 {
		return nil
	}
	ctx = context.WithoutCancel(ctx)
	l.sendToAll(func(server redis.UniversalClient) bool {
		if l.deletesAnyKey {
			return server.Del(ctx, quorumKey).Val() > 0
		}
		return compareAndDelete.Run(ctx, server, []string{quorumKey}, l.token).Val() == int64(1)
	})
	return nil
}

var compareAndDelete = redis.NewScript(`-- delete.lua: if it has this token
if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
return 0`)

func (l *quorumLock) sendToAll(send func(redis.UniversalClient) bool) (succeeded int) {
	var all sync.WaitGroup
	var mu sync.Mutex
	for i, server := range l.servers {
		all.Go(func() {
			if send(server) {
				mu.Lock()
				defer mu.Unlock()
				succeeded, l.last = succeeded+1, i+1
			}
		})
	}
	all.Wait()
	return succeeded
}

// If a lock only counts replies, states that differ only in the order of the replies may merge.
func TestCountedRepliesHideNoViolation(t *testing.T) {
	testlevel.Long(t)
	for name, lock := range map[string]quorumLock{
		"majority":        {quorum: 2},
		"one server":      {quorum: 1},
		"deletes any key": {quorum: 2, deletesAnyKey: true},
	} {
		t.Run(name, func(t *testing.T) {
			ordered, counted := lock.explore(t, false), lock.explore(t, true)
			require.Equal(t, slices.Sorted(maps.Keys(ordered.violations)), slices.Sorted(maps.Keys(counted.violations)))
			require.Equal(t, ordered.graph.CountSchedules(), 2*counted.graph.CountSchedules()) // either of the two servers can be the first
			require.Less(t, counted.graph.States(), ordered.graph.States())
		})
	}
}

// The history includes the replies, and their order only if the lock does more than count them.
func TestHistoryOfCountedReplies(t *testing.T) {
	history := func(countsReplies bool, schedule string) (history string) {
		subject := quorumLock{quorum: 2}.subject()
		subject.Counts = countsReplies
		lock := preflight.Check(t, subject)
		require.Nil(t, embedded.Run(t, subject, 2, nil, func(w *world.World) {
			x := newExecution(w, lock, Bounds{}.withDefaultCounts())
			require.True(t, x.follow(schedule))
			history = x.State(true).Known[1]
		}))
		return history
	}
	require.Equal(t, history(true, "ABB"), history(true, "AB2B")) // A has the first server, and B sends to both
	require.NotEqual(t, history(false, "ABB"), history(false, "AB2B"))
	require.Regexp(t, `(?s) 1 -> nil\n.* 2 -> OK\n`, history(true, "AB2B"))
}

// This lock declares that it only counts, and does not. Here, two runs show that.
func TestWrongDeclarationOfCountedReplies(t *testing.T) {
	report := Explore(t, quorumLock{quorum: 2, dependsOnTheLast: true}.subject(), Bounds{Expiries: -1, Check: []oracle.Invariant{oracle.NoOrphan}})
	require.NotEqual(t, verdict.Holds, report.Verdict)
}

// Without that declaration, the first command can go to any server.
func TestExploreStartsWithAnyServer(t *testing.T) {
	subject := quorumLock{quorum: 2, dependsOnTheLast: true}.subject()
	subject.Counts = false
	report := Explore(t, subject, Bounds{Actors: 1, Expiries: -1, Check: []oracle.Invariant{oracle.NoOrphan}})
	report.Require(t, verdict.Broken, oracle.NoOrphan)
}

func (l quorumLock) explore(t *testing.T, countsReplies bool) *explorer {
	subject := l.subject()
	subject.Counts = countsReplies
	o := reduced
	o.findAll = true
	e := newExplorer(t, subject, Bounds{Expiries: -1, Check: []oracle.Invariant{noPromise}}, o)
	e.explore(t, nil)
	return e
}

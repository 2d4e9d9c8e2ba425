package examine

import (
	"cmp"
	"context"
	"strings"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/support/resp"
)

// renewalLog notices what the holder in a trial sends by itself, whether it is a lock in Go or a program.
type renewalLog struct {
	ignoresCancelled bool // leaves out a command whose context is done

	begun    atomic.Bool // publishes lock and renewals to the holder's goroutines
	lock     heldLock
	renewals chan string            // receives a command that may be a renewal; see nameAndKeys
	last     atomic.Pointer[string] // is the name of the last command
}

// begin is called after the acquisition. Until then, the log ignores all commands.
func (l *renewalLog) begin(observer redis.UniversalClient, key string) {
	token := observer.Get(context.Background(), key).Val()
	l.lock = heldLock{key: key, token: token, observer: observer}
	l.renewals = make(chan string, 1)
	l.begun.Store(true)
}

// observing returns a function like connect, whose clients report their commands to the log.
func (l *renewalLog) observing(connect func() redis.UniversalClient) func() redis.UniversalClient {
	return func() redis.UniversalClient {
		client := connect()
		client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
			ignored := l.ignoresCancelled && ctx.Err() != nil
			if l.begun.Load() && !ignored {
				defer l.record(cmds) // afterwards, because mayRenew looks at the keys
			}
			return send(ctx, cmds)
		}))
		return client
	}
}

// record notes a command or a pipeline. It drops a renewal if the previous one has not been awaited yet.
func (l *renewalLog) record(cmds []redis.Cmder) {
	name := strings.ToUpper(cmds[0].Name())
	l.last.Store(&name)
	for _, cmd := range cmds {
		if command := faultsim.Arguments(cmd); l.lock.mayRenew(command) {
			select {
			case l.renewals <- nameAndKeys(command):
			default:
			}
			return
		}
	}
}

// await returns the next renewal, or "" after the limit.
func (l *renewalLog) await(limit time.Duration) (renewal string) {
	select {
	case renewal = <-l.renewals:
	case <-time.After(limit):
	}
	return renewal
}

// nameAndKeys describes a command for the user, as in "PTTL lock:order".
func nameAndKeys(command []string) string {
	words := []string{strings.ToUpper(command[0])}
	for _, i := range resp.KeysOf(command) {
		words = append(words, cmp.Or(command[i], `""`))
	}
	return strings.Join(words, " ")
}

package examine

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/faultsim"
	"redislocklab/simulations/internal/simulator/realredis"
)

// renewalLog notices what the holder in a trial sends by itself, whether it is a lock in Go or a program.
type renewalLog struct {
	key         string // of the lock
	observer    redis.UniversalClient
	ignores     func(context.Context) bool // gets the context of a command that is about to be sent
	token, last atomic.Pointer[string]     // the key's value ("" if it is not a string), and the name of the last command
	renewals    chan string                // a command that may be a renewal; see nameAndKeys
}

// begin is called after the acquisition. Until then, the log ignores all commands.
func (l *renewalLog) begin(observer redis.UniversalClient, key string, ignores func(context.Context) bool) {
	l.observer, l.key, l.ignores, l.renewals = observer, key, ignores, make(chan string, 1)
	l.token.Store(new(l.observer.Get(context.Background(), l.key).Val()))
}

func (l *renewalLog) observing(connect func() redis.UniversalClient) func() redis.UniversalClient {
	return func() redis.UniversalClient {
		client := connect()
		client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
			if l.token.Load() != nil && !l.ignores(ctx) {
				defer l.record(cmds) // afterwards, because mayRenew looks at the keys
			}
			return send(ctx, cmds)
		}))
		return client
	}
}

func (l *renewalLog) record(cmds []redis.Cmder) {
	name := strings.ToUpper(cmds[0].Name())
	l.last.Store(&name)
	if i := slices.IndexFunc(cmds, l.mayRenew); i >= 0 {
		select {
		case l.renewals <- nameAndKeys(cmds[i]):
		default:
		}
	}
}

// nameAndKeys describes a command for the user, as in "PTTL lock:order".
func nameAndKeys(cmd redis.Cmder) string {
	command := argumentsOf(cmd)
	words := []string{strings.ToUpper(cmd.Name())}
	for _, i := range realredis.KeysOf(command) {
		words = append(words, cmp.Or(command[i], `""`))
	}
	return strings.Join(words, " ")
}

// argumentsOf returns a command as Redis receives it, with its name first.
func argumentsOf(cmd redis.Cmder) (command []string) {
	for _, arg := range cmd.Args() {
		command = append(command, faultsim.ArgText(arg))
	}
	return command
}

// mayRenew tells a renewal, even one of the wrong key, from a heartbeat.
func (l *renewalLog) mayRenew(cmd redis.Cmder) bool {
	command := argumentsOf(cmd)
	args, token := strings.Join(command[1:], " "), *l.token.Load()
	hasToken := token != "" && strings.Contains(args, token)
	if strings.HasPrefix(cmd.Name(), "eval") || cmd.Name() == "fcall" {
		tokenIsUnknown, mayBuildKey := token == "", strings.Contains(args, nameOfSample) || strings.Contains(args, l.key)
		return hasToken || tokenIsUnknown || mayBuildKey
	}
	return hasToken || slices.ContainsFunc(realredis.KeysOf(command), func(i int) bool {
		key, updates := command[i], cmd.Name() == "set" && slices.Contains(strings.Fields(strings.ToLower(args)), "xx")
		extends := strings.Contains(cmd.Name(), "expire") || cmd.Name() == "getex" || updates
		extendsCompanion, mayMeanLock := extends && strings.Contains(key, l.key), extends || key == "" || strings.Contains(key, nameOfSample)
		missesLock := mayMeanLock && l.observer.Exists(context.Background(), key).Val() == 0
		return key == l.key || extendsCompanion || missesLock
	})
}

// await returns the next renewal, or "" after the limit.
func (l *renewalLog) await(limit time.Duration) (renewal string) {
	select {
	case renewal = <-l.renewals:
	case <-time.After(limit):
	}
	return renewal
}

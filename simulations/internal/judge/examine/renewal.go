package examine

import (
	"context"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/support/resp"
)

// heldLock is the lock of a trial, after its acquisition.
type heldLock struct {
	key      string
	token    string // is the key's value, or "" if that is not a string, as in a hash
	observer redis.UniversalClient
}

// mayRenew reports whether a command that Redis has just executed may be a renewal.
//
// A renewal is a command that is meant to extend the lock's lease, whether or not it does. One with a bug counts too, such as
// one that names the wrong key, because its holder still relies on it. Anything else that a holder sends by itself is a
// heartbeat, which promises nothing about the lease.
func (l heldLock) mayRenew(command []string) bool {
	if l.hasToken(command) {
		return true
	}
	if isScript(command) {
		tokenIsUnknown := l.token == "" // so any argument may be the token
		return tokenIsUnknown || l.mayBuildKey(command)
	}
	for _, i := range resp.KeysOf(command) {
		key := command[i]
		if key == l.key || l.extendsCompanion(command, key) || l.missesLock(command, key) {
			return true
		}
	}
	return false
}

// hasToken reports whether a command has the owner token, which only a command about the lock needs.
func (l heldLock) hasToken(command []string) bool {
	return l.token != "" && mentions(command, l.token)
}

// mayBuildKey reports whether a script has the lock's key, or the name from which it can build that key.
func (l heldLock) mayBuildKey(script []string) bool {
	return mentions(script, l.key) || mentions(script, nameOfSample)
}

// extendsCompanion reports whether a command extends a key that belongs to the lock, such as lock:order:info. The watchdog
// may have mixed up the two.
func (l heldLock) extendsCompanion(command []string, key string) bool {
	return extendsKey(command) && strings.Contains(key, l.key)
}

// missesLock reports whether a command seems to be meant for the lock but names a key that doesn't exist, such as the lock's
// name without its prefix. It asks Redis. A heartbeat's key would exist by now.
func (l heldLock) missesLock(command []string, key string) bool {
	mayMeanLock := extendsKey(command) || key == "" || strings.Contains(key, nameOfSample)
	return mayMeanLock && l.observer.Exists(context.Background(), key).Val() == 0
}

func isScript(command []string) bool {
	name := strings.ToLower(command[0])
	return strings.HasPrefix(name, "eval") || name == "fcall"
}

// extendsKey reports whether a command can give an existing key a new TTL. A SET without XX doesn't count, because heartbeats
// use that.
func extendsKey(command []string) bool {
	name := strings.ToLower(command[0])
	if name == "set" {
		return slices.ContainsFunc(command, func(arg string) bool { return strings.EqualFold(arg, "xx") })
	}
	return strings.Contains(name, "expire") || name == "getex"
}

// mentions reports whether any argument of a command contains the text.
func mentions(command []string, text string) bool {
	return slices.ContainsFunc(command[1:], func(arg string) bool { return strings.Contains(arg, text) })
}

package articles

import (
	"context"
	_ "embed"
	"time"
)

//go:embed acquire.lua
var acquireSource string

// constantToken stands for the value that the article's demo passes to the lock.
const constantToken = "unique"

// luaAcquire is article 2, method 3: SETNX and EXPIRE in one script, the release in another, each sent as
// text. The caller passes the token. With the demo's constant, the release accepts every process as the owner.
type luaAcquire struct {
	listing
	token string
}

func (l *luaAcquire) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.Eval(ignoreCancel(ctx), acquireSource, []string{l.key}, l.token, wholeSeconds(ttl)).Bool()
}

func (l *luaAcquire) Unlock(ctx context.Context) error {
	deleted, err := l.client.Eval(ignoreCancel(ctx), unlockSource, []string{l.key}, l.token).Bool()
	if err == nil && !deleted {
		err = errNotHeld
	}
	return err
}

// Package lock has a watchdog with a separate timer. Its bug is that it counts a renewed lease from the reply.
package lock

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

const (
	ifOwner = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "
	release = ifOwner + "return redis.call('DEL', KEYS[1])"
	renew   = ifOwner + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
)

var ErrNotHeld = errors.New("the lock is not held")

type Lock struct {
	client     redis.UniversalClient
	key, token string
	held       context.Context
	cancel     context.CancelFunc
}

func New(client redis.UniversalClient, name string) *Lock {
	held, cancel := context.WithCancel(context.Background())
	cancel()
	return &Lock{client: client, key: "lock:" + name, held: held, cancel: cancel}
}

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	token, sent := rand.Text(), time.Now()
	if acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result(); !acquired {
		return false, err
	}
	l.token = token
	l.held, l.cancel = context.WithCancel(context.Background())
	go l.watch(l.held, l.cancel, token, sent, ttl)
	return true, nil
}

func (l *Lock) watch(held context.Context, cancel func(), token string, sent time.Time, ttl time.Duration) {
	valid := ttl
	expiry, ticker := time.AfterFunc(valid-time.Since(sent), cancel), time.NewTicker(ttl/3)
	defer expiry.Stop()
	defer ticker.Stop()
	for {
		select {
		case <-held.Done():
			return
		case <-ticker.C:
		}
		sent = time.Now()
		renewed, err := l.client.Eval(held, renew, []string{l.key}, token, ttl.Milliseconds()).Bool()
		switch {
		case renewed:
			expiry.Reset(valid)
		case err != nil:
			cancel() // the renewal has failed
		default:
			cancel() // the key is gone, or has another token
		}
	}
}

func (l *Lock) Context() context.Context { return l.held }

func (l *Lock) Unlock(ctx context.Context) error {
	l.cancel()
	released, err := l.client.Eval(ctx, release, []string{l.key}, l.token).Bool()
	if err == nil && !released {
		return ErrNotHeld
	}
	return err
}

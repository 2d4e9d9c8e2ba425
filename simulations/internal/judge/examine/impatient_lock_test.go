package examine

import (
	"cmp"
	"context"
	"crypto/rand"
	"time"
)

// With these two behaviours, renewingLock abandons a slow or failed attempt and releases it later.
const (
	KeepsAbandonedToken = "keeps the token of an abandoned attempt"
	DropsAbandonedToken = "drops the token of an abandoned attempt"
)

// KeepsFirstToken is the behaviour with which renewingLock uses one token for all its acquisitions.
const KeepsFirstToken = "keeps its first token"

func (l *renewingLock) nextToken() string {
	if l.bug == KeepsFirstToken && l.token != "" {
		return l.token
	}
	return rand.Text()
}

// acquireOrRecognize also succeeds if the key has the token already.
const acquireOrRecognize = `local owner = redis.call('GET', KEYS[1])
	if owner and owner ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`

// tryImpatiently is a single attempt for the behaviours that abandon one.
func (l *renewingLock) tryImpatiently(ctx context.Context, ttl time.Duration) (bool, error) {
	token, sent := cmp.Or(l.keptToken, rand.Text()), time.Now()
	l.keptToken = ""
	acquired, err := l.run(ctx, acquireOrRecognize, token, ttl.Milliseconds()).Bool()
	if acquired {
		l.begin(ctx, token, sent, ttl)
	}
	if err != nil {
		if l.bug == KeepsAbandonedToken {
			l.keptToken = token
		}
		go l.run(ctx, ReleaseScript, token)
	}
	return acquired, err
}

// waitImpatiently is wait for the behaviours that abandon an attempt.
func (l *renewingLock) waitImpatiently(ctx context.Context, ttl, limit time.Duration) (bool, error) {
	if limit == 0 {
		return l.tryImpatiently(ctx, ttl)
	}
	token, timeout := cmp.Or(l.keptToken, rand.Text()), time.After(limit)
	l.keptToken = ""
	for ; ; time.Sleep(ttl / 100) {
		sent, reply := time.Now(), make(chan bool, 1)
		go func() { reply <- l.run(ctx, acquireOrRecognize, token, ttl.Milliseconds()).Val() == int64(1) }()
		select {
		case acquired := <-reply:
			if acquired {
				l.begin(ctx, token, sent, ttl)
				return true, nil
			}
		case <-timeout:
			if l.bug == KeepsAbandonedToken {
				l.keptToken = token
			}
			go func() {
				<-reply
				l.run(ctx, ReleaseScript, token)
			}()
			return false, nil
		}
	}
}

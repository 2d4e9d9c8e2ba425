package examine

import (
	"cmp"
	"context"
	"crypto/rand"
	"time"
)

// With these two behaviours, renewingLock abandons a slow attempt and releases it later.
const (
	KeepsAbandonedToken = "keeps the token of an abandoned attempt"
	DropsAbandonedToken = "drops the token of an abandoned attempt"
)

// waitImpatiently is wait for those behaviours. Its script recognizes its own key.
func (l *renewingLock) waitImpatiently(ctx context.Context, ttl, limit time.Duration) bool {
	const acquire = `local owner = redis.call('GET', KEYS[1])
		if owner and owner ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`
	token, timeout := cmp.Or(l.keptToken, rand.Text()), time.After(limit)
	l.keptToken = ""
	for ; ; time.Sleep(ttl / 100) {
		sent, reply := time.Now(), make(chan bool, 1)
		go func() { reply <- l.run(ctx, acquire, token, ttl.Milliseconds()).Val() == int64(1) }()
		select {
		case acquired := <-reply:
			if acquired {
				l.begin(ctx, token, sent, ttl)
				return true
			}
		case <-timeout:
			if l.bug == KeepsAbandonedToken {
				l.keptToken = token
			}
			go func() {
				<-reply
				l.run(ctx, ReleaseScript, token)
			}()
			return false
		}
	}
}

package toy

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

// Parts selects how a lock acquires the key, generates its token, waits, renews the lease, reports a loss and
// releases the key. Some parts are correct and others faulty. Most combinations are unrealistic, but the
// oracle must be right about them, too.
type Parts struct{ Take, Token, Wait, Renew, Tell, Give string }

// choices has the values of each part. "" means that the lock does not have this feature.
var choices = []struct {
	part   func(*Parts) *string
	values []string
}{
	{func(p *Parts) *string { return &p.Take }, []string{"SET NX", "SET NX GET", "SET NX, PEXPIRE", "GET, SET"}},
	{func(p *Parts) *string { return &p.Token }, []string{"new for each try", "kept after an error", "one for all"}},
	{func(p *Parts) *string { return &p.Wait }, []string{"", "half a lease", "as long as it lasts", "for a message"}},
	{func(p *Parts) *string { return &p.Renew }, []string{"", "compares", "anybody's", "adds", "makes it again", "a timer after another"}},
	{func(p *Parts) *string { return &p.Tell }, []string{"", "in time", "never", "when a renewal says so"}},
	{func(p *Parts) *string { return &p.Give }, []string{"compares", "DEL", "GET, DEL", "forgets first", "needs a context"}},
}

// Random returns the nth combination of a fixed pseudo-random sequence.
func Random(nth int) locks.Subject {
	var p Parts
	seed := uint32(nth + 1)
	for _, c := range choices {
		seed = seed*1664525 + 1013904223
		*c.part(&p) = c.values[seed>>16%uint32(len(c.values))]
	}
	return p.Subject()
}

// Subject returns the lock with these parts.
func (p Parts) Subject() locks.Subject {
	return Only(locks.Subject{
		Name: fmt.Sprintf("%+v", p),
		New: func(client redis.UniversalClient, name string) locks.Locker {
			return &composed{Parts: p, client: client, key: "lock:{" + name + "}", ctx: context.Background()}
		},
	}, Offers{Waits: p.Wait != "", Tells: p.Tell != ""})
}

type composed struct {
	Parts
	client redis.UniversalClient
	key    string
	token  string
	failed bool // the last attempt returned an error
	ctx    context.Context
	cancel context.CancelFunc
	timer  *time.Timer // ends ctx, or renews the lease
}

func (l *composed) Context() context.Context { return l.ctx }

func (l *composed) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	switch {
	case l.Token == "one for all":
		l.token = "the same for everybody"
	case l.Token == "new for each try" || !l.failed:
		l.token = rand.Text()
	}
	sent := time.Now()
	taken, err := l.acquire(ctx, ttl)
	l.failed = err != nil
	if taken {
		l.startRenewal(l.token, sent, ttl)
	}
	return taken, err
}

func (l *composed) acquire(ctx context.Context, ttl time.Duration) (bool, error) {
	switch l.Take {
	case "SET NX GET":
		before, err := l.client.SetArgs(ctx, l.key, l.token, redis.SetArgs{Mode: "NX", Get: true, TTL: ttl}).Result()
		if errors.Is(err, redis.Nil) {
			return true, nil
		}
		return err == nil && before == l.token, err
	case "SET NX, PEXPIRE":
		taken, err := l.client.SetNX(ctx, l.key, l.token, 0).Result()
		if taken && err == nil {
			err = l.client.PExpire(ctx, l.key, ttl).Err()
		}
		return taken && err == nil, err
	case "GET, SET":
		if err := l.client.Get(ctx, l.key).Err(); !errors.Is(err, redis.Nil) {
			return false, err
		}
		err := l.client.Set(ctx, l.key, l.token, ttl).Err()
		return err == nil, err
	}
	return l.client.SetNX(ctx, l.key, l.token, ttl).Result()
}

// startRenewal starts what renews the lease and what ends Context.
func (l *composed) startRenewal(token string, sent time.Time, ttl time.Duration) {
	l.ctx, l.cancel = context.WithCancel(context.Background())
	if l.Tell == "in time" {
		l.timer = time.AfterFunc(time.Until(sent.Add(ttl-ttl/100)), l.cancel)
	}
	switch l.Renew {
	case "":
	case "a timer after another":
		l.renewByTimer(token, ttl)
	default:
		go l.renewLoop(l.ctx, l.cancel, l.timer, token, ttl)
	}
}

var renewals = map[string]*redis.Script{
	"compares":       redis.NewScript(`return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2]) or 0`),
	"anybody's":      redis.NewScript(`return redis.call('PEXPIRE', KEYS[1], ARGV[2])`),
	"adds":           redis.NewScript(`return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], redis.call('PTTL', KEYS[1]) + ARGV[2]) or 0`),
	"makes it again": redis.NewScript(`local v = redis.call('GET', KEYS[1]) if v and v ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return 1`),
}

func (l *composed) renew(ctx context.Context, how, token string, ttl time.Duration) (int, error) {
	return renewals[how].Run(ctx, l.client, []string{l.key}, token, ttl.Milliseconds()).Int()
}

func (l *composed) renewLoop(ctx context.Context, cancel context.CancelFunc, expiry *time.Timer, token string, ttl time.Duration) {
	for {
		select {
		case <-time.After(ttl / 3):
		case <-ctx.Done():
			return
		}
		sent := time.Now()
		switch n, err := l.renew(context.WithoutCancel(ctx), l.Renew, token, ttl); {
		case err == nil && n == 0:
			cancel()
			return
		case err == nil && expiry != nil:
			expiry.Reset(time.Until(sent.Add(ttl - ttl/100)))
		}
	}
}

// renewByTimer renews the lease after a third of the TTL, and starts the next timer.
func (l *composed) renewByTimer(token string, ttl time.Duration) {
	l.timer = time.AfterFunc(ttl/3, func() {
		if n, _ := l.renew(context.Background(), "compares", token, ttl); n == 1 {
			l.renewByTimer(token, ttl)
		}
	})
}

func (l *composed) Lock(ctx context.Context, ttl time.Duration) error {
	var messages <-chan *redis.Message
	if l.Wait == "for a message" {
		wake := l.client.Subscribe(ctx, l.key+":free")
		defer wake.Close()
		messages = wake.Channel()
	}
	for {
		if taken, err := l.TryLock(context.WithoutCancel(ctx), ttl); taken || err != nil {
			return err
		}
		pause := ttl / 2
		if l.Wait == "as long as it lasts" {
			pause = max(time.Millisecond, l.client.PTTL(context.WithoutCancel(ctx), l.key).Val())
		}
		select {
		case <-messages:
			time.Sleep(300 * time.Millisecond) // so that another process can acquire the lock first
		case <-time.After(pause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (l *composed) Unlock(ctx context.Context) error {
	if l.token == "" {
		return errors.New("not held")
	}
	if l.timer != nil {
		l.timer.Stop()
	}
	if l.cancel != nil {
		l.cancel()
	}
	token := l.token
	if l.Give == "forgets first" {
		l.token = ""
	}
	if l.Give != "needs a context" {
		ctx = context.WithoutCancel(ctx)
	}
	err := l.release(ctx, token)
	if err == nil && l.Wait == "for a message" {
		l.client.Publish(ctx, l.key+":free", "")
	}
	return err
}

func (l *composed) release(ctx context.Context, token string) error {
	switch l.Give {
	case "DEL":
		return l.client.Del(ctx, l.key).Err()
	case "GET, DEL":
		if owner, err := l.client.Get(ctx, l.key).Result(); err != nil || owner != token {
			return err
		}
		return l.client.Del(ctx, l.key).Err()
	}
	return unlock.Run(ctx, l.client, []string{l.key}, token).Err()
}

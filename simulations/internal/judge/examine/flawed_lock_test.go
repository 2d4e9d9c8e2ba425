package examine

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/locks"
)

const (
	ifOwner     = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "
	renewScript = ifOwner + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
)

// flawedLock is a correct lock without any word. Each word adds a feature, such as "watchdog", or a bug.
type flawedLock struct {
	*flawedProcess
	client redis.UniversalClient
	key    string
	hash   string // of the release script

	mu    sync.Mutex
	token string
	stop  func() // nil: it does not hold the lock
	held  context.Context
	given context.Context // to the acquisition
	uses  int
}

// flawedProcess has what a package keeps in its variables.
type flawedProcess struct {
	words  []string
	token  string
	shared redis.UniversalClient
}

func (p *flawedProcess) has(word string) bool { return slices.Contains(p.words, word) }

func flawedSubject(words ...string) locks.Subject {
	as := func(int) locks.Subject {
		p := &flawedProcess{words: words, token: rand.Text()}
		return locks.Subject{New: p.newLock}
	}
	subject := as(0)
	subject.As = as
	return subject
}

func (p *flawedProcess) newLock(client redis.UniversalClient, name string) locks.Locker {
	if p.has("one client") && p.shared != nil {
		client = p.shared
	}
	p.shared = client
	l := &flawedLock{flawedProcess: p, client: client, key: "lock:{" + name + "}"}
	switch {
	case p.has("waits"):
		return flawedWaiter{l}
	case p.has("tells"):
		return flawedNotifier{l}
	case p.has("other methods"):
		return withOtherMethods{l}
	}
	return l
}

func (l *flawedLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.acquire(ctx, ttl, l.has("watchdog"))
}

func (l *flawedLock) acquire(ctx context.Context, ttl time.Duration, renews bool) (bool, error) {
	switch {
	case l.has("whole seconds only") && ttl < time.Second:
		return false, errors.New("the TTL is too short")
	case l.has("single use") && l.used():
		return false, errors.New("the lock was used before")
	case l.has("hangs in a second use") && l.used(), l.has("hangs with a short TTL") && ttl < time.Second:
		<-ctx.Done()
		return false, ctx.Err()
	}
	l.dawdle()
	for word, leaseOf := range ownLeases {
		if l.has(word) {
			ttl = leaseOf(ttl)
		}
	}
	token := rand.Text()
	if l.has("token of the process") {
		token = l.flawedProcess.token
	}
	began, given := time.Now(), ctx
	if acquired, err := l.set(ctx, token, ttl); !acquired {
		return false, err
	}
	if !l.has("keeps the context") {
		ctx = context.Background()
	}
	held, stop := context.WithCancel(ctx)
	if l.has("tells") {
		time.AfterFunc(3*ttl, stop)
	}
	if l.has("ends at once") {
		stop()
	}
	if l.has("ends with its lease") {
		left := time.Until(began.Add(ttl * 9 / 10))
		time.AfterFunc(left, stop)
		if left <= 0 {
			stop()
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.held, l.given = held, given
	if l.token, l.stop, l.uses = token, stop, l.uses+1; renews && !(l.has("renews only once") && l.uses > 1) {
		go l.watch(held, given, token, ttl)
	}
	return true, nil
}

func (l *flawedLock) dawdle() {
	if l.has("sleeps") {
		time.Sleep(20 * time.Millisecond)
	}
}

func (l *flawedLock) used() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.uses > 0
}

func (l *flawedLock) set(ctx context.Context, token string, ttl time.Duration) (bool, error) {
	switch {
	case l.has("looks, then sets"):
		if n, err := l.client.Exists(ctx, l.key).Result(); n > 0 || err != nil {
			return false, err
		}
		err := l.client.Set(ctx, l.key, token, ttl).Err()
		return err == nil, err
	case l.has("takes 0 for success"):
		const script = "if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end return redis.call('PTTL', KEYS[1])"
		left, err := l.client.Eval(ctx, script, []string{l.key}, token, ttl.Milliseconds()).Int()
		return err == nil && left == 0, err
	case l.has("takes over in the last second"), l.has("deletes in the last second"):
		const script = "if redis.call('PTTL', KEYS[1]) < 1000 then redis.call('DEL', KEYS[1]) end "
		if l.has("deletes in the last second") {
			l.client.Eval(ctx, script, []string{l.key})
			break
		}
		const set = "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0"
		return l.client.Eval(ctx, script+set, []string{l.key}, token, ttl.Milliseconds()).Bool()
	case l.has("takes 0 for no TTL"):
		const script = "if redis.call('PTTL', KEYS[1]) <= 0 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end"
		l.client.Eval(ctx, script, []string{l.key}, ttl.Milliseconds())
	case l.has("always sets the TTL"):
		defer l.client.PExpire(ctx, l.key, ttl)
	case l.has("accepts errors"):
		acquired, err := l.client.SetNX(ctx, l.key, token, ttl).Result()
		return acquired || err != nil, nil
	case l.has("sends a fraction"): // a script that fails keeps its earlier writes
		const script = "if redis.call('SETNX', KEYS[1], ARGV[1]) == 0 then return 0 end return redis.call('EXPIRE', KEYS[1], ARGV[2])"
		return l.client.Eval(ctx, script, []string{l.key}, token, ttl.Seconds()).Bool()
	case l.has("refuses a short TTL too late") && ttl < time.Second:
		l.client.SetNX(ctx, l.key, token, 0)
		return false, errors.New("the TTL is too short")
	case l.has("truncates"):
		ttl = ttl.Truncate(time.Second)
	case l.has("loads its script"):
		script := redis.NewScript("return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0")
		acquired, err := script.EvalSha(ctx, l.client, []string{l.key}, token, ttl.Milliseconds()).Bool()
		if redis.HasErrorPrefix(err, "NOSCRIPT") && script.Load(ctx, l.client).Err() == nil {
			return l.set(ctx, token, ttl)
		}
		return acquired, err
	}
	return l.client.SetNX(ctx, l.key, token, ttl).Result()
}

func (l *flawedLock) watch(held, given context.Context, token string, ttl time.Duration) {
	if l.has("revives") {
		later, stop := context.WithCancel(context.Background())
		defer stop()
		context.AfterFunc(held, func() { time.AfterFunc(5*ttl, stop) })
		held = later
	}
	interval := ttl * 3 / 10
	if l.has("too rarely") {
		interval = ttl * 11 / 10
	}
	for renewals := 0; renewals < 50 || !l.has("gives up"); renewals++ {
		select {
		case <-held.Done():
			return
		case <-time.After(interval):
		}
		if l.has("retries with the stored context") {
			l.renew(given, token, ttl)
		} else if !l.renew(held, token, ttl) {
			return
		}
	}
}

func (l *flawedLock) renew(ctx context.Context, token string, ttl time.Duration) (again bool) {
	script := renewScript
	switch {
	case l.has("plain expire"):
		return l.client.PExpire(ctx, l.key, ttl).Val()
	case l.has("looks, then renews"):
		return l.client.Get(ctx, l.key).Val() == token && l.client.PExpire(ctx, l.key, ttl).Val()
	case l.has("drops the TTL"):
		script = ifOwner + "redis.call('SET', KEYS[1], ARGV[1]) return 1"
	case l.has("wrong unit"):
		script = ifOwner + "return redis.call('EXPIRE', KEYS[1], ARGV[2])"
	case l.has("releases"):
		script = ReleaseScript
	case l.has("revives"), l.has("renewal sets the key"):
		script = "redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) " + renewScript
	}
	renewed, _ := l.client.Eval(ctx, script, []string{l.key}, token, ttl.Milliseconds()).Bool()
	return renewed
}

func (l *flawedLock) Unlock(ctx context.Context) error {
	if l.has("checks the context") && ctx.Err() != nil {
		return ctx.Err()
	}
	l.mu.Lock()
	token, stop, given := l.token, l.stop, l.given
	l.stop = nil
	l.mu.Unlock()
	if stop == nil {
		return errors.New("not held")
	}
	if l.has("stops after the release") {
		return l.releaseThenStop(ctx, token, stop)
	}
	stop()
	l.dawdle()
	if l.has("looks, then deletes") && l.client.Get(ctx, l.key).Val() != token {
		return errors.New("not held")
	}
	if l.has("plain delete") || l.has("looks, then deletes") {
		return l.client.Del(ctx, l.key).Err()
	}
	if l.has("keeps the key") {
		return nil
	}
	if l.has("checks the stored context") && given.Err() != nil {
		return given.Err()
	}
	if l.has("releases with the stored context") {
		err := l.client.Eval(given, ReleaseScript, []string{l.key}, token).Err()
		if l.has("ignores the error") {
			return nil
		}
		return err
	}
	if l.has("wrong script") {
		err := l.client.Eval(ctx, "return redis.call('HGET', KEYS[1], 'owner')", []string{l.key}).Err()
		if l.has("ignores the error") {
			return nil
		}
		return err
	}
	if !l.has("releases with the context") {
		ctx = context.WithoutCancel(ctx)
	}
	if l.has("loads its script once") {
		if l.hash == "" {
			l.hash = l.client.ScriptLoad(ctx, ReleaseScript).Val()
		}
		return l.client.EvalSha(ctx, l.hash, []string{l.key}, token).Err()
	}
	return l.client.Eval(ctx, ReleaseScript, []string{l.key}, token).Err()
}

// releaseThenStop forgets the watchdog only if its second command fails, unless it "never stops after an error".
func (l *flawedLock) releaseThenStop(ctx context.Context, token string, stop func()) error {
	if err := l.client.Get(ctx, l.key).Err(); err != nil && !l.has("never stops after an error") {
		stop()
		return err
	}
	err := l.client.Eval(ctx, ReleaseScript, []string{l.key}, token).Err()
	if err == nil {
		stop()
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stop = stop // for a caller who tries again
	return err
}

package peers

import (
	"context"
	"errors"
	"time"

	"github.com/go-redsync/redsync/v4"
	redsyncredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

// Redsync uses github.com/go-redsync/redsync/v4 like its README.
type Redsync struct {
	sync    *redsync.Redsync
	key     string
	options func(ttl time.Duration) []redsync.Option
	ttl     time.Duration // of the mutex
	mutex   *redsync.Mutex
}

// Pools converts clients to the type that redsync needs.
func Pools(clients []redis.UniversalClient) (pools []redsyncredis.Pool) {
	for _, client := range clients {
		pools = append(pools, goredis.NewPool(client))
	}
	return pools
}

// NewRedsync returns a lock with the key lock:{name}, on one or several servers.
func NewRedsync(pools []redsyncredis.Pool, name string) *Redsync {
	return &Redsync{sync: redsync.New(pools...), key: key(name), options: func(ttl time.Duration) []redsync.Option {
		return []redsync.Option{redsync.WithExpiry(ttl)}
	}}
}

// open creates the mutex at the first call, because the TTL is one of its options.
func (r *Redsync) open(ttl time.Duration) *redsync.Mutex {
	if r.mutex == nil || r.ttl != ttl {
		r.ttl, r.mutex = ttl, r.sync.NewMutex(r.key, r.options(ttl)...)
	}
	return r.mutex
}

func (r *Redsync) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	err := r.open(ttl).TryLockContext(ctx)
	if errors.As(err, new(*redsync.ErrTaken)) {
		return false, nil
	}
	return err == nil, err
}

func (r *Redsync) Lock(ctx context.Context, ttl time.Duration) error {
	return r.open(ttl).LockContext(ctx)
}

// Unlock does not check whether the lock is held, because redsync does.
func (r *Redsync) Unlock(ctx context.Context) error {
	_, err := r.open(r.ttl).UnlockContext(ctx)
	return err
}

// CarefulRedsync has the options of withRedsync, so it tries until the context ends. Its Context ends when the validity of the lock ends.
type CarefulRedsync struct {
	Redsync
	ctx  context.Context
	stop context.CancelFunc
}

// NewCarefulRedsync returns a lock with the key lock:{name}, on one or several servers.
func NewCarefulRedsync(pools []redsyncredis.Pool, name string) *CarefulRedsync {
	r := &CarefulRedsync{Redsync: *NewRedsync(pools, name)}
	r.options = mutexOptions
	return r
}

func (r *CarefulRedsync) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	taken, err := r.Redsync.TryLock(ctx, ttl)
	if taken {
		r.startContext()
	}
	return taken, err
}

func (r *CarefulRedsync) Lock(ctx context.Context, ttl time.Duration) error {
	err := r.Redsync.Lock(ctx, ttl)
	if err == nil {
		r.startContext()
	}
	return err
}

func (r *CarefulRedsync) startContext() {
	r.ctx, r.stop = context.WithDeadline(context.Background(), r.mutex.Until())
}

// Context returns a context for the work under the lock. It ends when the validity of the lock ends.
func (r *CarefulRedsync) Context() context.Context { return r.ctx }

func (r *CarefulRedsync) Unlock(ctx context.Context) error {
	if r.stop != nil {
		r.stop()
	}
	return r.Redsync.Unlock(ctx)
}

// crashablePools returns pools for redsync in the simulation. There, a process crashes when the goroutine that sends
// its next command ends. redsync sends commands from its own goroutines, and waits for all of them. With these pools,
// it gets an error instead, and ends as well.
func crashablePools(clients []redis.UniversalClient) (pools []redsyncredis.Pool) {
	for _, p := range Pools(clients) {
		pools = append(pools, pool{p})
	}
	return pools
}

type pool struct{ redsyncredis.Pool }

func (p pool) Get(ctx context.Context) (redsyncredis.Conn, error) {
	c, err := p.Pool.Get(ctx)
	return conn{c}, err
}

type conn struct{ redsyncredis.Conn }

var errCrashed = errors.New("the process has crashed")

func (c conn) SetNX(name, value string, expiry time.Duration) (ok bool, err error) {
	err = errCrashed
	inGoroutine(func() { ok, err = c.Conn.SetNX(name, value, expiry) })
	return ok, err
}

func (c conn) Eval(script *redsyncredis.Script, keysAndArgs ...any) (reply any, err error) {
	err = errCrashed
	inGoroutine(func() { reply, err = c.Conn.Eval(script, keysAndArgs...) })
	return reply, err
}

// inGoroutine runs send in a goroutine, and returns when that goroutine has ended, for example with runtime.Goexit.
func inGoroutine(send func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		send()
	}()
	<-done
}

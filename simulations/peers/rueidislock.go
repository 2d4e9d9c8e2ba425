package peers

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"
)

// Rueidislock uses github.com/redis/rueidis/rueidislock with lockerOption: one key, which is renewed after half of
// its validity.
type Rueidislock struct {
	Options rueidislock.LockerOption // KeyValidity, and TryNextAfter if it is 0, follow from the TTL

	name   string
	shared *shared
	ctx    context.Context
	cancel context.CancelFunc
}

// NewRueidislock returns a lock with the key rueidislock:0:{name}. The caller closes it.
func NewRueidislock(client rueidis.ClientOption, name string) *Rueidislock {
	options := lockerOption("", 0)
	options.ClientOption = client
	return &Rueidislock{name: "{" + name + "}", shared: &shared{}, Options: options}
}

// shared is the locker that all locks of a process share.
type shared struct{ rueidislock.Locker }

// Another returns another lock of the same process.
func (r *Rueidislock) Another(name string) *Rueidislock {
	return &Rueidislock{Options: r.Options, name: "{" + name + "}", shared: r.shared}
}

// open creates the locker at the first call, because the TTL is one of its options. Later calls do not change the TTL.
func (r *Rueidislock) open(ttl time.Duration) (err error) {
	if r.shared.Locker == nil {
		r.Options.KeyValidity = ttl
		r.Options.TryNextAfter = cmp.Or(r.Options.TryNextAfter, lockerOption("", ttl).TryNextAfter)
		r.shared.Locker, err = rueidislock.NewLocker(r.Options)
	}
	return err
}

// Close closes the connection.
func (r *Rueidislock) Close() {
	if r.shared.Locker != nil {
		r.shared.Close()
	}
}

func (r *Rueidislock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	err := r.acquire(ctx, ttl, rueidislock.Locker.TryWithContext)
	if errors.Is(err, rueidislock.ErrNotLocked) {
		return false, nil
	}
	return err == nil, err
}

func (r *Rueidislock) Lock(ctx context.Context, ttl time.Duration) error {
	return r.acquire(ctx, ttl, rueidislock.Locker.WithContext)
}

// Context ends when the lock is lost or unlocked.
func (r *Rueidislock) Context() context.Context { return r.ctx }

func (r *Rueidislock) Unlock(context.Context) error {
	if r.cancel != nil {
		r.cancel()
	}
	return nil
}

// acquire calls try with a context that ends with ctx, but only until the lock is acquired. In rueidislock, a lock ends
// with the context that was passed to acquire it.
func (r *Rueidislock) acquire(ctx context.Context, ttl time.Duration, try func(rueidislock.Locker, context.Context, string) (context.Context, context.CancelFunc, error)) error {
	if err := r.open(ttl); err != nil {
		return err
	}
	lockContext, end := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, end)
	held, cancel, err := try(r.shared.Locker, lockContext, r.name)
	if err == nil && !stop() { // ctx has ended meanwhile
		cancel()
	}
	if err := errors.Join(err, ctx.Err()); err != nil {
		end()
		return err
	}
	r.ctx, r.cancel = held, cancel
	return nil
}

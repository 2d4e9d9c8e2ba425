package peers

import (
	"context"
	"errors"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis/rueidislock"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// snippet is a function of snippets.go, bound to its client and key.
type snippet func(ctx context.Context, ttl, wait time.Duration, work func(context.Context) error) error

// snippetLock makes a snippet a lock of the lab. The snippet runs in a goroutine, and its work lasts until Unlock,
// or until its context ends.
type snippetLock struct {
	run     snippet
	once    bool            // TryLock gives up before a second attempt
	held    context.Context // that of the work
	endWork func() error    // returns the result of the snippet; nil if no work is running
}

// shortWait is the wait of TryLock, because a snippet always waits. It is long enough for the slow network of a race.
const shortWait = 950 * time.Millisecond

var errSnippetCrashed = errors.New("the process has crashed in the snippet")

func (s *snippetLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	wait := shortWait
	if s.once {
		wait = time.Millisecond
	}
	err := s.start(ctx, ttl, wait)
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) || errors.Is(err, redsync.ErrFailed) {
		return false, nil
	}
	return err == nil, err
}

// Lock passes the deadline of ctx as the time limit of the wait, so that it does not limit the work.
func (s *snippetLock) Lock(ctx context.Context, ttl time.Duration) error {
	deadline, ok := ctx.Deadline()
	if !ok {
		return errors.New("the wait has no time limit")
	}
	return s.start(context.WithoutCancel(ctx), ttl, time.Until(deadline))
}

func (s *snippetLock) Context() context.Context { return s.held }

func (s *snippetLock) Unlock(context.Context) error {
	endWork := s.endWork
	if endWork == nil {
		return errors.New("no work is running")
	}
	s.endWork = nil
	return endWork()
}

// start returns when the work has begun, or the snippet has failed.
func (s *snippetLock) start(ctx context.Context, ttl, wait time.Duration) error {
	begun, end, result := make(chan context.Context), make(chan struct{}), make(chan error, 1)
	go func() {
		err := errSnippetCrashed // a simulated crash ends the goroutine
		defer func() { result <- err }()
		err = s.run(ctx, ttl, wait, func(held context.Context) error {
			begun <- held
			select {
			case <-end:
			case <-held.Done():
			}
			return nil
		})
	}()
	select {
	case s.held = <-begun:
		s.endWork = func() error {
			close(end)
			return <-result
		}
		return nil
	case err := <-result:
		return err
	}
}

func redislockSnippet() locks.Subject {
	return locks.Subject{Name: "redislock", New: func(client redis.UniversalClient, name string) locks.Locker {
		return &snippetLock{run: func(ctx context.Context, ttl, wait time.Duration, work func(context.Context) error) error {
			return withRedislock(ctx, client, key(name), ttl, wait, work)
		}}
	}}
}

func redsyncSnippet(column string, nodes int) locks.Subject {
	return locks.Subject{Name: column, Nodes: nodes, NewOn: func(clients []redis.UniversalClient, name string) locks.Locker {
		servers := redsync.New(crashablePools(clients)...)
		return &snippetLock{run: func(ctx context.Context, ttl, wait time.Duration, work func(context.Context) error) error {
			return withRedsync(ctx, servers, key(name), ttl, wait, work)
		}}
	}}
}

// rueidislockSnippet runs without client tracking, which the embedded server lacks. changes alter the options.
func rueidislockSnippet(changes ...func(*rueidislock.LockerOption)) locks.Subject {
	subject := locks.Subject{Name: i18n.Mark("rueidislock without tracking"), Key: rueidislockKey}
	subject.New = func(client redis.UniversalClient, name string) locks.Locker {
		return &snippetLock{run: func(ctx context.Context, ttl, wait time.Duration, work func(context.Context) error) error {
			option := lockerOption("unused.invalid:0", ttl) // the bridge opens no connection
			option.ClientOption.DisableCache = true
			option.ClientBuilder = bridgeWithoutTracking(client)
			for _, change := range changes {
				change(&option)
			}
			locker, err := rueidislock.NewLocker(option)
			if err != nil {
				return err
			}
			defer locker.Close()
			return withRueidislock(ctx, locker, "{"+name+"}", wait, work)
		}}
	}
	return subject
}

package owncode

import (
	"context"
	"errors"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
)

// refresh spends an OAuth refresh token at most once.
func refresh(ctx context.Context, s *session, token string) error {
	if err := s.Claim(ctx, token); err != nil { // only one claim succeeds
		return err
	}
	return s.Spend(ctx, token) // keep the claim, even after an error
}

var errClaimed = errors.New("the token is already claimed")

// session is a fake of your database, and of the service that accepts the token.
type session struct {
	claimed bool
	spent   int
}

// Claim is a conditional write: it marks the token as claimed only if it is not.
func (s *session) Claim(ctx context.Context, token string) error {
	return locktest.Call(ctx, "claim "+token, func() error {
		if s.claimed {
			return errClaimed
		}
		s.claimed = true
		return nil
	}, nil)
}

// Spend calls the other service, which has no idempotency key.
func (s *session) Spend(ctx context.Context, token string) error {
	return locktest.Call(ctx, "spend "+token, func() error { s.spent++; return nil }, nil)
}

func TestTokenIsSpentAtMostOnce(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		s, succeeded := new(session), 0
		for range 2 {
			run.Process(func(ctx context.Context, _ *redis.Client) {
				if refresh(ctx, s, "r0") == nil {
					succeeded++
				}
			})
		}
		run.Wait()
		require.LessOrEqual(run, s.spent, 1)
		require.LessOrEqual(run, succeeded, s.spent, "nil means spent")
	}, locktest.Faults(2, locktest.Crash, locktest.FailedCall))
}

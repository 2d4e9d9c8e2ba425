package locktest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"
)

// These tests are about the manual's advice against handlers that lose work.

var errInProgress = errors.New("in progress, try again")

// inbox handles one request, and uses a key in Redis to recognize duplicates. Its zero value is correct.
type inbox struct {
	recordsAfterError bool // bug: it stores "done" although the work has failed
	takesBusyForDone  bool // bug: it acknowledges a duplicate while the first request is still running

	isDone bool // the database's state; doing the work again has no effect
}

func (in *inbox) handle(ctx context.Context, client *redis.Client) error {
	claimed, err := client.SetNX(ctx, "request", "processing", 30*time.Second).Result()
	if err != nil {
		return err
	}
	if !claimed {
		if in.takesBusyForDone || client.Get(ctx, "request").Val() == "done" {
			return nil
		}
		return errInProgress
	}
	err = Call(ctx, "work", func() error { in.isDone = true; return nil }, nil)
	if err == nil || in.recordsAfterError {
		client.Set(ctx, "request", "done", 24*time.Hour)
	}
	return err
}

func TestRetryCatchesDoneAfterAnError(t *testing.T) {
	failure := func(design inbox, options ...Option) string {
		return resultOf(t, func(run *Run) {
			in := design
			for _, delay := range []time.Duration{0, time.Minute} {
				run.Process(func(ctx context.Context, client *redis.Client) {
					time.Sleep(delay)
					_ = in.handle(ctx, client)
				})
			}
			run.Wait()
			require.True(run, in.isDone, "the work is lost")
		}, options...).Failure
	}
	require.Empty(t, failure(inbox{}, retryTest...))
	require.Contains(t, failure(inbox{recordsAfterError: true}, retryTest...), "the work is lost")
	require.Empty(t, failure(inbox{recordsAfterError: true}, Expiries(0), Faults(1, Crash)), "a crash alone doesn't show it")
}

// successMeansDone has two processes that start together, and checks what they return.
func successMeansDone(design inbox) func(*Run) {
	return func(run *Run) {
		in, succeeded := design, false
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				if in.handle(ctx, client) == nil {
					succeeded = true
				}
			})
		}
		run.Wait()
		if succeeded {
			require.True(run, in.isDone, "success without the work")
		}
	}
}

func TestResultCatchesAnEarlyAcknowledgement(t *testing.T) {
	for question, options := range map[string][]Option{
		"a call fails":   {MaxPause(time.Second), Faults(1, NetworkError)},
		"a process dies": crashTest,
	} {
		t.Run(question, func(t *testing.T) {
			require.Empty(t, resultOf(t, successMeansDone(inbox{}), options...).Failure)
			wrong := resultOf(t, successMeansDone(inbox{takesBusyForDone: true}), options...)
			require.Contains(t, wrong.Failure, "success without the work")
		})
	}
}

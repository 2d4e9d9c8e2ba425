package renewal_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/clienthook"
	"redislocklab/simulations/embedded"
	renewal "redislocklab/stage5_renewal"
)

var (
	errFirst  = errors.New("first")
	errSecond = errors.New("second")
	errHangs  = errors.New("hangs until its context is done")
)

// failScripts gives the client's next scripts these errors. A nil lets one run.
func failScripts(client redis.UniversalClient, errs []error) {
	next := make(chan error, len(errs))
	for _, err := range errs {
		next <- err
	}
	close(next)
	client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		if cmds[0].Name() != "evalsha" {
			return send(ctx, cmds)
		}
		switch err := <-next; err {
		case nil:
			return send(ctx, cmds)
		case errHangs:
			<-ctx.Done()
			return clienthook.Fail(cmds, ctx.Err())
		default:
			return clienthook.Fail(cmds, err)
		}
	}))
}

func TestWithLockSaysWhyItLostTheLock(t *testing.T) {
	lost := renewal.ErrLost.Error()
	for _, test := range []struct {
		name    string
		scripts []error // the acquisition, the renewals and the release
		want    string
	}{
		{"two errors", []error{nil, errSecond, errFirst}, lost + " (the last renewal failed: first)"},
		{"an error, then no reply", []error{nil, errFirst, errHangs}, lost + " (the last renewal failed: first)"},
		{"no reply", []error{nil, errHangs, errHangs}, lost},
		{"an error during the wait", []error{errFirst, nil, errHangs, errHangs}, lost},
		{"a timeout that a success has overtaken", []error{nil, errHangs, nil, errHangs, errHangs}, lost},
		{"an error before a success", []error{nil, errFirst, nil, errHangs, errHangs}, lost},
		{
			"the release fails too", []error{nil, errFirst, errFirst, errSecond},
			"lock: not released: second\n" + lost + " (the last renewal failed: first)",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				client := connect()
				failScripts(client, test.scripts)
				err := renewal.WithLock(t.Context(), client, "order", ttl, wait, func(ctx context.Context) error {
					require.Same(t, renewal.ErrLost, untilItsContextEnds(ctx))
					return nil
				})
				require.EqualError(t, err, test.want)
				require.ErrorIs(t, err, renewal.ErrLost)
				require.NotErrorIs(t, err, errFirst)
			})
		})
	}
}

func TestWithLockMentionsARenewalOnlyAfterALoss(t *testing.T) {
	embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
		client := connect()
		failScripts(client, []error{nil, errFirst, errSecond})
		err := renewal.WithLock(t.Context(), client, "order", ttl, wait, func(context.Context) error {
			time.Sleep(ttl / 2)
			return nil
		})
		require.EqualError(t, err, "lock: not released: second")
	})
}

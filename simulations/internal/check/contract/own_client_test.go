package contract

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locks"
	lua "redislocklab/stage3_lua"
)

// A lock may open a client of its own, whose commands the test doesn't see. If its waiter then stays silent, the other
// holder has to notice the changed TTL before its next renewal erases it.
func TestRenewalDoesNotHideAChangeThroughAnotherClient(t *testing.T) {
	const rule = "wait: the holder renews"
	subject := locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		return meddler{lua.New(client, name), 20 * time.Millisecond, func(ctx context.Context, _ time.Duration) {
			options := client.(*redis.Client).Options()
			own := redis.NewClient(&redis.Options{Addr: options.Addr, Dialer: options.Dialer})
			defer own.Close()
			own.Persist(ctx, "lock:{"+name+"}")
			<-ctx.Done()
		}}
	}}
	broken, failure := firstBroken(t, subject, rule)
	require.Equal(t, rule, broken)
	require.Equal(t, "a changed TTL", failure.Got)
}

package renewal_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	renewal "redislocklab/stage5_renewal"
)

// buildReport calls work, which must stop when its context is cancelled.
func buildReport(
	ctx context.Context, client *redis.Client,
	work func(context.Context) error,
) error {
	const ttl, wait = 10 * time.Second, 5 * time.Second
	return renewal.WithLock(ctx, client, "report", ttl, wait, work)
}

// tryReport also reports whether work finished, which err cannot tell you.
func tryReport(
	ctx context.Context, client *redis.Client,
	work func(context.Context) error,
) (finished bool, err error) {
	err = buildReport(ctx, client, func(ctx context.Context) error {
		err := work(ctx)
		finished = err == nil
		return err
	})
	return finished, err
}

func ExampleWithLock() {
	// An embedded server lets this example run without Redis.
	server, err := miniredis.Run()
	if err != nil {
		panic(err)
	}
	defer server.Close()
	// In real code: redis.NewClient(&redis.Options{Addr: "localhost:6379"})
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()

	ctx := context.Background()
	work := func(context.Context) error {
		fmt.Println("building the report")
		return nil
	}
	fmt.Println("A:", buildReport(ctx, client, work))
	// B succeeds because A has released the lock.
	fmt.Println("B:", buildReport(ctx, client, work))

	err = buildReport(ctx, client, func(context.Context) error {
		server.Del("lock:{report}") // as in a failover
		return nil
	})
	fmt.Println("C has lost the lock:", errors.Is(err, renewal.ErrLost))
	// Output:
	// building the report
	// A: <nil>
	// building the report
	// B: <nil>
	// C has lost the lock: true
}

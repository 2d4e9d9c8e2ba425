package blocking_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	blocking "redislocklab/stage4_blocking"
)

// sell calls work while holding the lock "stock", with a 10-second lease.
// It gives up if the lock is not free within wait.
func sell(
	ctx context.Context, client *redis.Client,
	wait time.Duration, work func() error,
) (err error) {
	lock := blocking.New(client, "stock")
	waitCtx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	if err := lock.Lock(waitCtx, 10*time.Second); err != nil {
		return err
	}
	defer func() { // runs even after a panic or if ctx is cancelled
		err = errors.Join(err, lock.Unlock(context.WithoutCancel(ctx)))
	}()
	return work()
}

func Example() {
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
	work := func() error {
		fmt.Println("selling a ticket")
		return nil
	}
	fmt.Println("A:", sell(ctx, client, time.Minute, work))
	// B succeeds because A has released the lock.
	fmt.Println("B:", sell(ctx, client, time.Minute, work))

	client.Set(ctx, "lock:{stock}", "another process", time.Minute)
	fmt.Println("C:", sell(ctx, client, 100*time.Millisecond, work))
	// Output:
	// selling a ticket
	// A: <nil>
	// selling a ticket
	// B: <nil>
	// C: lock: gave up: context deadline exceeded
}

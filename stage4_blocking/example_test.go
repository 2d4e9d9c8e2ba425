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

// sell calls work with the lock "stock", whose lease is 10 seconds. It waits
// for the lock for at most wait.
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
	defer func() { // also after a panic, and even if ctx has ended
		err = errors.Join(err, lock.Unlock(context.WithoutCancel(ctx)))
	}()
	return work()
}

func Example() {
	server, err := miniredis.Run() // an embedded server, so that this runs without Redis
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
	fmt.Println("B:", sell(ctx, client, time.Minute, work)) // A has released the lock

	client.Set(ctx, "lock:{stock}", "another process", time.Minute)
	fmt.Println("C:", sell(ctx, client, 100*time.Millisecond, work))
	// Output:
	// selling a ticket
	// A: <nil>
	// selling a ticket
	// B: <nil>
	// C: lock: gave up: context deadline exceeded
}

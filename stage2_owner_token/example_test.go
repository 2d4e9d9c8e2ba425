package ownertoken_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	ownertoken "redislocklab/stage2_owner_token"
)

// sell calls work while holding the lock "stock", with a 10-second lease.
func sell(
	ctx context.Context, client *redis.Client, work func() error,
) (err error) {
	lock := ownertoken.New(client, "stock")
	acquired, err := lock.TryLock(ctx, 10*time.Second)
	if err != nil {
		return err
	}
	if !acquired {
		return errors.New("another process holds the lock")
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
	fmt.Println("A:", sell(ctx, client, work))
	// B succeeds because A has released the lock.
	fmt.Println("B:", sell(ctx, client, work))

	client.Set(ctx, "lock:{stock}", "another process", time.Minute)
	fmt.Println("C:", sell(ctx, client, work))
	// Output:
	// selling a ticket
	// A: <nil>
	// selling a ticket
	// B: <nil>
	// C: another process holds the lock
}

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

// sell calls work with the lock "stock", whose lease is 10 seconds.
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
	fmt.Println("A:", sell(ctx, client, work))
	fmt.Println("B:", sell(ctx, client, work)) // A has released the lock

	client.Set(ctx, "lock:{stock}", "another process", time.Minute)
	fmt.Println("C:", sell(ctx, client, work))
	// Output:
	// selling a ticket
	// A: <nil>
	// selling a ticket
	// B: <nil>
	// C: another process holds the lock
}

package setnx_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	setnx "redislocklab/stage1_setnx"
)

// sell calls work with the lock "stock", whose lease is 10 seconds.
func sell(ctx context.Context, client *redis.Client, work func()) error {
	lock := setnx.New(client, "stock")
	acquired, err := lock.TryLock(ctx, 10*time.Second)
	if err != nil {
		return err
	}
	if !acquired {
		return errors.New("another process holds the lock")
	}
	work()
	return lock.Unlock(ctx)
}

func Example_sell() {
	server, err := miniredis.Run()
	if err != nil {
		panic(err)
	}
	defer server.Close()
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()

	ctx := context.Background()
	fmt.Println("A:", sell(ctx, client, func() {
		fmt.Println("A sells a ticket")
		fmt.Println("B:", sell(ctx, client, func() { fmt.Println("B sells a ticket") }))
	}))
	// Output:
	// A sells a ticket
	// B: another process holds the lock
	// A: <nil>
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

	work := func(ctx context.Context, then func()) {
		lock := setnx.New(client, "order-42") // one *Lock is one holder
		taken, err := lock.TryLock(ctx, 10*time.Second)
		if err != nil {
			fmt.Println("do not work, the lock may not be ours:", err)
			return
		}
		if !taken {
			fmt.Println("another process holds the lock: try again later")
			return
		}
		fmt.Println("working")
		then() // in less than the 10 seconds
		switch err := lock.Unlock(ctx); {
		case errors.Is(err, setnx.ErrNotHeld):
			fmt.Println("the lease ended during the work: another process may have worked too")
		case err != nil:
			fmt.Println("not released, the lease ends by itself:", err)
		default:
			fmt.Println("done")
		}
	}

	ctx := context.Background()
	work(ctx, func() { work(ctx, nil) }) // a second process tries while the first one works
	// Output:
	// working
	// another process holds the lock: try again later
	// done
}

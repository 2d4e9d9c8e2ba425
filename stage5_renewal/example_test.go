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

// buildReport calls work, which must stop when its context ends.
func buildReport(
	ctx context.Context, client *redis.Client,
	work func(context.Context) error,
) error {
	lock := renewal.New(client, "report")
	// The time limit of 5s applies only to the wait. The TTL is 3s.
	waitCtx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := lock.Lock(waitCtx, 3*time.Second); err != nil {
		return err
	}
	err := work(lock.Context()) // this context ends if the lock is lost
	// ErrLost or ErrNotHeld: another process may have worked, too.
	return errors.Join(err, lock.Unlock(ctx))
}

func Example_buildReport() {
	server, err := miniredis.Run()
	if err != nil {
		panic(err)
	}
	defer server.Close()
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()

	fmt.Println(buildReport(context.Background(), client, func(ctx context.Context) error {
		fmt.Println("building the report")
		return ctx.Err()
	}))
	err = buildReport(context.Background(), client, func(ctx context.Context) error {
		server.Del("lock:{report}") // the next renewal detects it
		<-ctx.Done()
		return ctx.Err()
	})
	fmt.Println("lost:", errors.Is(err, renewal.ErrLost))
	// Output:
	// building the report
	// <nil>
	// lost: true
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
	lockClient := redis.NewClient(&redis.Options{Addr: server.Addr()}) // its connections are free for renewals
	defer lockClient.Close()

	work := func(then func(context.Context) error) {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		lock := renewal.New(lockClient, "order-42") // one *Lock is one holder
		if err := lock.Lock(ctx, time.Second); err != nil {
			fmt.Println("do not work:", err) // not acquired in time, or no connection
			return
		}
		if err := then(lock.Context()); err != nil {
			fmt.Println("stopped:", err)
		}
		switch err := lock.Unlock(ctx); {
		case errors.Is(err, renewal.ErrLost):
			fmt.Println("the lock was lost during the work: check the result")
		case err != nil:
			fmt.Println("not released, the lease ends by itself:", err)
		default:
			fmt.Println("done")
		}
	}

	work(func(ctx context.Context) error { // for as long as ctx has not ended
		fmt.Println("working")
		return client.Incr(ctx, "orders").Err()
	})
	work(func(ctx context.Context) error {
		server.FlushAll() // all keys are lost: the next renewal detects it
		<-ctx.Done()
		return context.Cause(ctx)
	})
	// Output:
	// working
	// done
	// stopped: lock: lost, the lease could not be kept
	// the lock was lost during the work: check the result
}

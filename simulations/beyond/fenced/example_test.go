package fenced_test

import (
	"context"
	"fmt"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/beyond/fenced"
)

// account is the data that the lock protects.
type account struct {
	fenced.Store
	balance int
}

// withdraw takes amount from the account. Its read registers the fencing token, so the write
// succeeds only if no newer holder has read or written since. The write is its only effect: after
// ErrStale nothing has changed, and the caller can try again.
func withdraw(ctx context.Context, lock *fenced.Lock, a *account, amount int) error {
	if err := lock.Lock(ctx, 10*time.Second); err != nil {
		return err
	}
	defer lock.Unlock(ctx) // its error does not matter: the store decides whether the write counts
	token := lock.FencingToken()
	var balance int
	if err := a.Read(token, func() { balance = a.balance }); err != nil {
		return err
	}
	if balance < amount {
		return fmt.Errorf("the balance is only %d", balance)
	}
	return a.Write(token, func() { a.balance = balance - amount })
}

// start starts an embedded Redis, so that the example needs no server.
func start() (*miniredis.Miniredis, *redis.Client) {
	server, err := miniredis.Run()
	if err != nil {
		panic(err)
	}
	return server, redis.NewClient(&redis.Options{Addr: server.Addr()})
}

func ExampleLock() {
	server, client := start()
	defer server.Close()
	defer client.Close()

	savings := &account{balance: 100}
	for range 2 {
		err := withdraw(context.Background(), fenced.New(client, "account:42"), savings, 70)
		fmt.Println(savings.balance, err)
	}

	// Output:
	// 30 <nil>
	// 30 the balance is only 30
}

// A and B read the same balance. B's read registers token 2, so the store refuses A's write although
// B has not written yet.
func ExampleStore_Read() {
	var store fenced.Store
	balance := 100
	var seenByA, seenByB int

	fmt.Println("A reads:", store.Read(1, func() { seenByA = balance }))
	fmt.Println("B reads:", store.Read(2, func() { seenByB = balance }))
	fmt.Println("A withdraws:", store.Write(1, func() { balance = seenByA - 30 }))
	fmt.Println("B withdraws:", store.Write(2, func() { balance = seenByB - 30 }))
	fmt.Println("balance:", balance)

	// Output:
	// A reads: <nil>
	// B reads: <nil>
	// A withdraws: store: a newer fencing token has been here: 1 came after 2
	// B withdraws: <nil>
	// balance: 70
}

// A resumes late and writes with its old token, which the store refuses.
func Example() {
	server, client := start()
	defer server.Close()
	defer client.Close()
	ctx := context.Background()
	var store fenced.Store

	a, b := fenced.New(client, "order:42"), fenced.New(client, "order:42")
	fmt.Println("A locks:", a.Lock(ctx, 10*time.Second))
	server.FastForward(time.Minute) // A is paused, and its lease ends
	fmt.Println("B locks:", b.Lock(ctx, 10*time.Second))
	fmt.Println("B writes:", store.Write(b.FencingToken(), func() {}))
	fmt.Println("A writes:", store.Write(a.FencingToken(), func() {}))
	fmt.Println("B unlocks:", b.Unlock(ctx))
	fmt.Println("A unlocks:", a.Unlock(ctx))

	// Output:
	// A locks: <nil>
	// B locks: <nil>
	// B writes: <nil>
	// A writes: store: a newer fencing token has been here: 1 came after 2
	// B unlocks: <nil>
	// A unlocks: lock: not held
}

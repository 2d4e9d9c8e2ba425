// Package blocking is stage 4: Lock waits for the lock, until its context ends (article 3).
// The idea is the loop in wait, in lock.go.
//
// # The queue
//
// A release wakes one waiter, and not all. Each waiter subscribes to a channel that is named after
// its token, which costs one connection (subscription.go). A message without a listener is lost,
// so the waiter joins the queue, a list in Redis, only after Redis has confirmed the subscription.
// lock.lua acquires the lock, or else joins the queue and says when the lease will have ended.
// unlock.lua removes waiters from the front of the queue until one has received its message.
//
// The queue does not make the lock fair: a newcomer can acquire it before the woken waiter. A
// crashed holder wakes no waiter, so each also tries again when the lease has ended (retry.go).
//
// # Late and lost replies
//
// The end of a context does not interrupt a command that has been sent. So the commands run in
// another goroutine, which releases a lock that it acquires too late (attempt.go). No call waits for
// a subscription to open or close, because that can hang for longer than the lease.
//
// After an error, the key may be ours. The Lock then keeps its token (state.go), and lock.lua
// reports success if the key already has it. unlock.lua leaves a receipt: a key with the token in
// its name, which exists for one TTL, and at least a second. If the client sends the script again,
// it finds the receipt, and reports success, too.
//
// # Redis Cluster
//
// With the queue and the receipt, a script has several keys. While a Cluster moves them to another
// node, it refuses the script with TRYAGAIN, and run repeats it for one TTL at most (cluster.go).
package blocking

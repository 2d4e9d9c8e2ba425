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
// The braces in lock:{name} are a hash tag, which keeps all these keys in one slot.
//
// After a failover, a Cluster client of go-redis 9.22 sends commands to the dead primary for up to a
// minute, so set ClusterStateReloadInterval to one second. Lock retries after CLUSTERDOWN for as
// long as after a network error.
//
// The client ignores MaxRetries: -1 and sends a command again up to MaxRedirects times. Do not set
// that to -1, or the client cannot find a slot that has moved. If the client reads from replicas, a
// release may wake more than one waiter.
//
// # Connections and proxies
//
// This section and the next also apply to stage 5 and to the lock fenced.
//
// PoolSize and MaxActiveConns do not limit the connections of subscriptions. To open one, go-redis
// sends HELLO and two CLIENT SETINFO, which DisableIdentity avoids, and then a PING every 3 seconds.
//
// A waiter without a confirmed subscription polls every tenth of its TTL, and at least once a
// second. That happens if the connection hangs, if the user has no permission for the channel, or if
// a proxy closes the connection on SUBSCRIBE. Behind such a proxy, the client also reconnects about
// ten times per second while it waits, so connect to Redis directly if you can.
//
// On a slow network, a command can outlast the deadline of its context, unless the client has
// ContextTimeoutEnabled. The lab's simulated network does not distinguish the two settings.
//
// # Memory
//
// A receipt takes about 170 bytes, so 1,000 releases per second with a TTL of ten minutes need about
// 100 MB. This command measures it:
//
//	go test -tags long -v -run TestMemoryOfReceipts ./simulations/realredis
//
// On a full server with the policy noeviction, a free lock can still be acquired, renewed and
// released. A waiter cannot join the queue, so it polls, and Lock returns the OOM error after one TTL.
package blocking

// Package blocking implements stage 4, in which Lock waits until it acquires
// the lock or its context is done (article 3).
//
// This package is the hardened version of the short lock that lesson 4 teaches,
// simulations/internal/course/waiters/waking.go. Read that one first, and then the
// loop in wait, in lock.go.
//
// # The queue
//
// A release wakes a single waiter instead of all of them. Each waiter
// subscribes to a channel named after its token, which costs one connection
// (see subscription.go). Redis drops messages that have no subscriber, so the
// waiter joins the queue, a Redis list, only after its subscription is
// confirmed.
//
// lock.lua either acquires the lock or joins the queue and returns the time
// until the lease expires, plus a millisecond for each waiter ahead. unlock.lua
// pops waiters from the front of the queue until one receives its message.
//
// The queue does not make the lock fair, because a newcomer can acquire it
// before the woken waiter does. A holder that crashes wakes no one, so each
// waiter also retries when the lease expires (see retry.go).
//
// A frozen waiter still counts as a receiver, as does a dead one if a client
// uses PSUBSCRIBE *. It then swallows the wake-up, and the lock stays idle until
// another process tries by itself. To keep that from happening for each frozen
// waiter, lock:{name}:woken records a woken waiter until it answers, for up to
// an hour. Once that key is a second old, the next release wakes all waiters,
// and only the live ones join the queue again.
//
// # Late and lost replies
//
// Cancelling a context does not interrupt a command that was already sent. The
// commands therefore run in a separate goroutine, which releases the lock if it
// acquires it too late (see attempt.go). No call waits for a subscription to
// open or close, because either can hang for longer than the lease.
//
// After an error, the key may be ours. The Lock therefore keeps its token (see
// state.go), and lock.lua reports success if the key already contains that
// token. Similarly, unlock.lua leaves a receipt, which is a key named after the
// token that lasts for one TTL (at least a second). If the client resends the
// script, the script finds the receipt and reports success again.
//
// # Redis Cluster
//
// Because of the queue and the receipt, each script uses several keys. The
// braces in lock:{name} form a hash tag that keeps them all in one slot. While
// a Cluster is moving that slot to another node, it refuses the script with
// TRYAGAIN, and run retries for up to one TTL (see cluster.go).
//
// After a failover, the Cluster client in go-redis 9.22 and 9.23 keeps sending
// commands to the dead primary for up to a minute, so set
// ClusterStateReloadInterval to one second. Lock retries after CLUSTERDOWN for
// as long as it does after a network error.
//
// The Cluster client resends a command up to MaxRedirects times, even if
// MaxRetries is -1. Do not set MaxRedirects to -1, or the client will not find
// a slot that has moved. If the client reads from replicas, a release may wake
// more than one waiter.
//
// # Connections and proxies
//
// This section and the next also apply to stage 5 and to package fenced.
//
// PoolSize and MaxActiveConns do not limit the connections used for
// subscriptions. When go-redis opens one, it sends HELLO and two CLIENT SETINFO
// commands (DisableIdentity turns off the latter). After that, it sends a PING
// every 3 seconds.
//
// A waiter whose subscription is not confirmed falls back to polling every
// tenth of its TTL, and at least once a second. This happens if the connection
// hangs, if the user lacks permission for the channel, or if a proxy closes the
// connection on SUBSCRIBE. Behind such a proxy, the client also reconnects
// about ten times per second while it waits, so connect to Redis directly if
// you can.
//
// twemproxy 0.5 disconnects on HELLO, so every command fails with EOF. Alibaba
// Cloud's cluster proxy rejects scripts that compute a key unless
// script_check_enable is 0 (https://help.aliyun.com/document_detail/92942.html).
// We don't know whether that includes the channel name in unlock.lua.
//
// A hook that prefixes keys stops the wake-ups, because unlock.lua derives the
// channel from the key, and a handoff can then take ten seconds. Put the prefix
// into the lock's name instead. That changes the key, so don't run old and new
// processes side by side.
//
// A lock that Redis grants too late is released in the background. If you have
// closed the client by then, the key stays for one TTL.
//
// Over TLS, go-redis before 9.24 doesn't notice that the server has closed an
// idle connection. Later versions miss it if the connection was used in the
// last few seconds. A release can therefore still fail after CLIENT KILL.
//
// On a slow network, a command can outlast its context's deadline unless the
// client sets ContextTimeoutEnabled. The lab's simulated network behaves the
// same with either setting.
//
// # Memory
//
// A receipt takes about 100 bytes on Redis 8.8 and about 150 on Redis 7.0.
// So 1,000 releases per second with a ten-minute TTL need 60 to 90 MB. To
// measure it, run this command in simulations/internal/simulator/realredis:
//
//	go test -tags long -v -run TestMemoryOfReceipts
//
// On a full server with the noeviction policy, a free lock can still be
// acquired, renewed and released. A waiter cannot join the queue, however, so
// it polls, and Lock returns the OOM error after one TTL. A full Redis 8.8 also
// refuses SUBSCRIBE, so there the waiter never tries to join the queue and gets
// no OOM error. It polls until it acquires the lock or its context is done.
package blocking

// Package bench measures what each lock costs. Its test binary is the program of make bench, which starts its own Redis
// servers and prints three tables. The libraries use one server, with the options of the functions in package peers.
//
// The first table is about acquiring and releasing a free lock. Its times are medians of 300 rounds, and are also given
// relative to the floor: one SET, and one script that compares and deletes. Each command is a round trip, but quorum
// sends to three servers at once, and can skip the slowest.
//
// The second table is about passing the lock on, from Unlock until the next holder's Lock returns. Each holder works for
// 2 ms, and then waits again. The commands are those of all processes per acquisition, without those that open a
// connection. The longest wait is relative to the mean wait, and ">" means that it had not ended.
//
// The third table is about one process that holds a thousand locks. Locks without renewal send nothing.
package bench

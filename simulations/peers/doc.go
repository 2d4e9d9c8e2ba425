// Package peers runs the same races on other Go libraries for Redis locks. Start with columns.go, which lists the
// libraries and runs one race on one of them. snippets.go has the functions that readers copy. snippets_adapter.go,
// redislock.go, redsync.go and rueidislock.go make them and the libraries locks of the lab; bridge.go lets rueidis use
// the simulated client. verdicts.go runs all races, and groups.go prints the results with the texts in limitations.go,
// texts.go and features.go.
//
// # Saved verdicts
//
// make peers SAVE=1 writes the verdicts into verdicts.json, from which make docs generates the tables of the pages. A
// race that cannot run on this machine keeps its saved verdict, and one without any is shown as "not measured". The
// command also writes the versions and the limitations into docs/measurements.md. If a library breaks in a race, and its
// documentation says that it makes no such promise, cite that in limitations.go; this does not change the verdict.
//
// # Races in real time
//
// Three things need a real server: client tracking, Redisson's watchdog (except in the race resent), and waiting
// processes in other languages. A lease then lasts one second, or two for Redisson. It usually lasts ten seconds if a
// process waits, and a minute in the race failover.
//
// Where the verdict depends on timing, a race is repeated until it breaks: failover with client tracking up to 50
// times, and wait-budget in other languages up to five times. In other languages, handoff and holder-crash must break
// three times in a row, because a busy machine can miss their deadline.
//
// rueidislock sends its commands through go-redis, whose hooks control the processes. The hooks do not see the
// invalidation messages of client tracking, so the race partition does not stop those.
package peers

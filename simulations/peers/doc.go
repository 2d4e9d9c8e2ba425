// Package peers runs the same races on other Go libraries for Redis locks. Start with columns.go, which lists the
// libraries and runs one race on one of them. snippets.go has the functions that readers copy. snippets_adapter.go,
// redislock.go, redsync.go and rueidislock.go make them and the libraries locks of the lab; bridge.go lets rueidis use
// the simulated client. verdicts.go runs all races, and groups.go prints the
// results with the texts in limitations.go, findings.go and features.go. page.go writes them into the documentation.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package peers

package shopcheck

import (
	"maps"
	"slices"
	"strings"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/embedded"
	"redislocklab/simulations/internal/support/i18n"
)

// keepsLeases reports whether no pause or failover takes a lock from its holder. After one, the locks of stages 1 and 2
// delete the next holder's key, which is no mistake of the handler.
func (s Situation) keepsLeases(steps string) bool {
	failsOver := s.Bounds.Faults > 0 && s.Bounds.Kinds&faults.KindFailover != 0
	return s.Bounds.Expiries == 0 && !failsOver && !strings.ContainsAny(steps, schedule.Tick+schedule.Hold+schedule.Failover)
}

// requireOwner also fails a run in which a process deletes, replaces or shortens the lock of another one. It looks at
// the keys, so that it does not matter which command or script does that.
func requireOwner(program appcheck.Program) appcheck.Program {
	return func(run *appcheck.Run) {
		locks := map[string]lease{}
		run.Observe(func(process string, command trace.Command, server *embedded.Server) {
			for _, key := range slices.Sorted(maps.Keys(locks)) {
				before := locks[key]
				now, exists := leaseOf(server, key, before.holder)
				switch {
				case !time.Now().Before(before.ends): // the key may have a new holder, with the same value
					delete(locks, key)
				case exists && now.value == before.value && !now.ends.Before(before.ends):
					locks[key] = now
				case process == before.holder:
					delete(locks, key)
				default:
					run.Fail(i18n.Sprintf("%s deleted or changed %s, the lock that %s holds", process, key, before.holder))
					delete(locks, key)
				}
			}
			for _, key := range server.Keys() {
				_, known := locks[key]
				acquired, exists := leaseOf(server, key, process)
				if !known && exists && isLock(key, command) {
					locks[key] = acquired
				}
			}
		})
		program(run)
	}
}

// lease is the state of a lock.
type lease struct {
	holder, value string
	ends          time.Time
}

// leaseOf reads a key. exists is false unless it has a string and a TTL.
func leaseOf(server *embedded.Server, key, holder string) (l lease, exists bool) {
	value, err := server.Get(key)
	ttl := server.TTL(key)
	return lease{holder, value, time.Now().Add(ttl)}, err == nil && ttl > 0
}

// isLock reports whether a key with a TTL belongs to one of the lab's locks, or the command has created it with NX.
// Processes may share other keys, such as a cache.
func isLock(key string, command trace.Command) bool {
	if strings.HasPrefix(key, "lock:{") && strings.HasSuffix(key, "}") {
		return true
	}
	isNX := func(arg string) bool { return strings.EqualFold(arg, "nx") }
	return command.Name == "set" && slices.ContainsFunc(command.Args, isNX) && command.Args[0] == key
}

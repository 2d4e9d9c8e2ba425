package peers

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// limitation is something that a library does not promise, according to its documentation. It explains a cell of the
// table, and never changes one.
type limitation struct {
	locks, races   string // separated by ", "; a lock is the name of a column, or of a library for all of its columns
	reason, source string // source is the URL at which the library says so
}

const (
	redislockSource = "https://github.com/bsm/redislock/blob/v0.10.0/"
	redsyncSource   = "https://github.com/go-redsync/redsync/blob/v4.18.1/"
	distlock        = "https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/"
	redissonDocs    = "https://redisson.pro/docs/data-and-services/locks-and-synchronizers/"
	redisPyDocs     = "https://redis.readthedocs.io/en/latest/lock.html"
	redlockSource   = "https://github.com/mike-marcacci/node-redlock/blob/v4.2.0/"
)

var limitations = []limitation{
	{"redislock default", "handoff, wait-budget, holder-crash",
		i18n.Mark("Without a RetryStrategy, it tries only once"), redislockSource + "redislock.go#L289-L292"},
	{"redsync default", "holder-crash",
		i18n.Mark("It tries 32 times, unless you set WithTries"), redsyncSource + "redsync.go#L74-L77"},
	{"redislock default", "overrun, partition",
		i18n.Mark("The caller has to extend the lease"), redislockSource + "README.md#examples"},
	{"redsync default", "overrun, partition",
		i18n.Mark("The caller has to check Until"), redsyncSource + "mutex.go#L49-L52"},
	{"redislock", "dead-connection",
		i18n.Mark("The caller has to extend the lease"), redislockSource + "README.md#examples"},
	{"redsync", "dead-connection",
		i18n.Mark("The caller has to extend the lease"), redsyncSource + "mutex.go#L152-L155"},
	{"redislock, redsync, rueidislock", "stop-the-world",
		i18n.Mark("There is no fencing token"), distlock},
	{"redislock, redsync default, redsync on 1 server, rueidislock", "failover",
		i18n.Mark("One server can lose the lock"), distlock},
	{"RLock with lease, RFencedLock with lease", "overrun, partition",
		i18n.Mark("An explicit lease is not renewed"), redissonDocs},
	{"RLock", "stop-the-world",
		i18n.Mark("Only RFencedLock has a fencing token"), redissonDocs},
	{"RLock, RFencedLock", "failover",
		i18n.Mark("With the settings for one server, Redisson waits for no replica"), redissonDocs},
	{"redis-py", "overrun, partition",
		i18n.Mark("The caller has to extend the lease"), redisPyDocs},
	{"redlock", "overrun, partition",
		i18n.Mark("The caller has to extend the lease"), redlockSource + "README.md"},
	{"redis-py, redlock", "stop-the-world",
		i18n.Mark("There is no fencing token"), distlock},
	{"redis-py, redlock", "failover",
		i18n.Mark("One server can lose the lock"), distlock},
}

// covers reports whether the limitation is about a column.
func (l limitation) covers(column string) bool {
	library, _, _ := strings.Cut(column, " ")
	locks := strings.Split(l.locks, ", ")
	return slices.Contains(locks, column) || slices.Contains(locks, library)
}

// limitationOf returns the limitation of a column in a race; nil: there is none.
func limitationOf(column, race string) *limitation {
	for i, l := range limitations {
		if l.covers(column) && slices.Contains(strings.Split(l.races, ", "), race) {
			return &limitations[i]
		}
	}
	return nil
}

// limitationsOf returns the limitations of some columns.
func limitationsOf(columns []column) (all []limitation) {
	for _, l := range limitations {
		if slices.ContainsFunc(namesOf(columns), l.covers) {
			all = append(all, l)
		}
	}
	return all
}

// describeLimitations returns the limitations of some columns as text.
func describeLimitations(columns []column) (text string) {
	for _, l := range limitationsOf(columns) {
		text += fill("  ", i18n.Sprintf("%s: %s.", subject(l.locks, l.races), i18n.Lookup(l.reason))) + "  " + l.source + "\n"
	}
	return text
}

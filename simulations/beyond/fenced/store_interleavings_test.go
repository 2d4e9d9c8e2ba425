package fenced_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond/fenced"
)

// In these tests, each holder reads a balance and then writes it, less one withdrawal. A lease can
// end at any time, so the store can receive these steps in any interleaving. In a schedule such as
// ABAB, the first A is the read of holder A, and the second is its write.
const (
	openingBalance = 100
	withdrawal     = 30
)

// These are the fencing tokens of A, B and C. A failover can set the counter back, so that tokens repeat.
var (
	growingTokens  = [][]int64{{1, 2}, {1, 2, 3}}
	repeatedTokens = [][]int64{{1, 1}, {1, 1, 1}, {1, 2, 1}, {1, 2, 2}}
)

func TestWithdrawalsWithTokenOnReadsAndWrites(t *testing.T) {
	for _, tokens := range growingTokens {
		require.Empty(t, lostUpdates(t, tokenOnReadsAndWrites, tokens))
	}
}

func TestWithdrawalsWithTokenOnWritesOnlyLoseAnUpdate(t *testing.T) {
	require.Equal(t, []string{"ABAB", "BAAB"}, lostUpdates(t, tokenOnWritesOnly, []int64{1, 2}))
	require.Contains(t, lostUpdates(t, tokenOnWritesOnly, []int64{1, 2, 3}), "ABCABC")
}

func TestWithdrawalsWithRepeatedTokensLoseAnUpdate(t *testing.T) {
	for _, tokens := range repeatedTokens {
		require.NotEmpty(t, lostUpdates(t, tokenOnReadsAndWrites, tokens))
	}
}

func TestWithdrawalsWithVersion(t *testing.T) {
	for _, tokens := range slices.Concat(growingTokens, repeatedTokens) {
		require.Empty(t, lostUpdates(t, versionOnWrites, tokens))
	}
}

func TestSchedulesAreComplete(t *testing.T) {
	require.Equal(t, []string{"AABB", "ABAB", "ABBA", "BAAB", "BABA", "BBAA"}, schedules("", "AB"))
	require.Len(t, schedules("", "ABC"), 90) // 6! / (2! * 2! * 2!)
}

type database struct {
	store   fenced.Store
	balance int
	version int
}

// A step is a read or a write. It reports whether the database accepted it.
type step func() bool

// A method returns the two steps of one withdrawal.
type method func(db *database, token int64) (read, write step)

func tokenOnReadsAndWrites(db *database, token int64) (read, write step) {
	var balance int
	read = func() bool {
		return db.store.Read(token, func() { balance = db.balance }) == nil
	}
	write = func() bool {
		return db.store.Write(token, func() { db.balance = balance - withdrawal }) == nil
	}
	return read, write
}

func tokenOnWritesOnly(db *database, token int64) (read, write step) {
	var balance int
	read = func() bool {
		balance = db.balance
		return true
	}
	write = func() bool {
		return db.store.Write(token, func() { db.balance = balance - withdrawal }) == nil
	}
	return read, write
}

func versionOnWrites(db *database, _ int64) (read, write step) {
	var balance, version int
	read = func() bool {
		balance, version = db.balance, db.version
		return true
	}
	write = func() bool {
		if db.version != version {
			return false
		}
		db.balance = balance - withdrawal
		db.version++
		return true
	}
	return read, write
}

// lostUpdates returns the schedules after which the balance disagrees with the accepted withdrawals.
func lostUpdates(t *testing.T, withdraw method, tokens []int64) []string {
	t.Helper()
	var lost []string
	all := schedules("", "ABC"[:len(tokens)])
	for _, schedule := range all {
		balance, accepted := runSchedule(schedule, withdraw, tokens)
		require.Positive(t, accepted, "%s: every holder was refused", schedule)
		if balance != openingBalance-accepted*withdrawal {
			lost = append(lost, schedule)
		}
	}
	t.Logf("tokens %v: %d of %d interleavings lose an update", tokens, len(lost), len(all))
	return lost
}

// runSchedule returns the final balance and the number of accepted withdrawals. A holder whose read
// is refused does not write.
func runSchedule(schedule string, withdraw method, tokens []int64) (balance, accepted int) {
	db := &database{balance: openingBalance}
	writes := map[rune]step{}
	for i, holder := range schedule {
		if isRead := i == strings.IndexRune(schedule, holder); isRead {
			read, write := withdraw(db, tokens[holder-'A'])
			if read() {
				writes[holder] = write
			}
			continue
		}
		if write, ok := writes[holder]; ok && write() {
			accepted++
		}
	}
	return db.balance, accepted
}

// schedules returns all schedules that begin with prefix, and in which each holder takes two steps.
func schedules(prefix, holders string) []string {
	if len(prefix) == 2*len(holders) {
		return []string{prefix}
	}
	var all []string
	for _, holder := range strings.Split(holders, "") {
		if strings.Count(prefix, holder) < 2 {
			all = append(all, schedules(prefix+holder, holders)...)
		}
	}
	return all
}

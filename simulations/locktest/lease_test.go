package locktest

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// These tests are about which TTLs a crash test takes for a lease.

// handler does its work, which must not be repeated, for the request with this ID.
type handler func(ctx context.Context, client *redis.Client, id string, work func())

// requestedTwice has two processes that start together. newID is called once per run.
func requestedTwice(newID func() string, handle handler) func(*Run) {
	return func(run *Run) {
		times, id := 0, newID()
		for range 2 {
			run.Process(func(ctx context.Context, client *redis.Client) {
				handle(ctx, client, id, func() { Step(ctx, "work"); times++ })
			})
		}
		run.Wait()
		require.LessOrEqual(run, times, 1)
	}
}

func fixedID() string { return ":41" }

func randomBytes() []byte {
	b := make([]byte, 16)
	rand.Read(b)
	return b
}

func uuid() string {
	b := randomBytes()
	return fmt.Sprintf("%x-%x-%x-%x-%x", b[:4], b[4:6], b[6:8], b[8:10], b[10:])
}

// randomIDs begin with the separator that joins them to a key's prefix.
var randomIDs = map[string]func() string{
	"a UUID":                       func() string { return ":" + uuid() },
	"a UUID after a hyphen":        func() string { return "-" + uuid() },
	"base 16":                      func() string { return fmt.Sprintf("_%x", randomBytes()) },
	"a fixed ID that looks random": func() string { return "_evt_1NG8Du2eZvKYlo2CUI79vXWy" },
	"base 32":                      func() string { return "_" + rand.Text() },
	"base 64": func() string {
		return ":" + base64.StdEncoding.EncodeToString(append([]byte("abcdef"), randomBytes()...))
	},
}

// claimThenRecord sets one key to "processing" and then to "done", and never deletes it.
func claimThenRecord(claimed, kept time.Duration) handler {
	return func(ctx context.Context, client *redis.Client, id string, work func()) {
		if client.SetNX(ctx, "request"+id, "processing", claimed).Val() {
			work()
			client.Set(ctx, "request"+id, "done", kept)
		}
	}
}

func lockThenRecord(ctx context.Context, client *redis.Client, id string, work func()) {
	if !client.SetNX(ctx, "lock"+id, 1, 10*time.Second).Val() {
		return
	}
	defer client.Del(ctx, "lock"+id)
	if client.Exists(ctx, "seen"+id).Val() == 0 {
		work()
		client.Set(ctx, "seen"+id, 1, 24*time.Hour)
	}
}

func TestClaimThatBecomesARecordIsALease(t *testing.T) {
	for name, kept := range map[string]time.Duration{"for a day": 24 * time.Hour, "forever": 0} {
		t.Run(name, func(t *testing.T) {
			result := resultOf(t, requestedTwice(fixedID, claimThenRecord(10*time.Second, kept)), crashTest...)
			requireLateStart(t, result, crashTest...)
		})
	}
}

// The same key is first a lease and then a record, whose TTL is short enough for a lease.
func TestRecordThatWasAClaimIsNoLease(t *testing.T) {
	Explore(t, requestedTwice(fixedID, func(ctx context.Context, client *redis.Client, id string, work func()) {
		if client.SetNX(ctx, "request"+id, "processing", 30*time.Second).Val() {
			Step(ctx, "validate")
			client.Set(ctx, "request"+id, "done", 5*time.Minute)
			work()
			Step(ctx, "respond")
		}
	}), crashTest...)
}

func TestRecordThatIsNotCompletedByItsProcessIsNoLease(t *testing.T) {
	for name, handle := range map[string]handler{
		"its TTL is set again": claimThenRecord(time.Minute, time.Minute),
		"a duplicate extends it": func(ctx context.Context, client *redis.Client, id string, work func()) {
			if client.SetNX(ctx, "request"+id, 1, time.Minute).Val() {
				work()
				Step(ctx, "respond")
			} else {
				client.Expire(ctx, "request"+id, time.Hour)
			}
		},
	} {
		t.Run(name, func(t *testing.T) { Explore(t, requestedTwice(fixedID, handle), crashTest...) })
	}
}

func TestLeaseWithARandomName(t *testing.T) {
	for name, newID := range randomIDs {
		t.Run(name, func(t *testing.T) {
			if name != "a UUID" {
				testlevel.Long(t)
			}
			for _, handle := range []handler{lockThenRecord, claimThenRecord(10*time.Second, 0)} {
				requireLateStart(t, resultOf(t, requestedTwice(newID, handle), crashTest...), crashTest...)
			}
		})
	}
}

// The prefixes differ only in letters that could belong to the ID, and some IDs make the whole name look random.
func TestRecordWithALocksRandomIDIsNoLease(t *testing.T) {
	recordThenWork := func(ctx context.Context, client *redis.Client, id string, work func()) {
		if client.SetNX(ctx, "process"+id, 1, 10*time.Second).Val() {
			defer client.Del(ctx, "process"+id)
			if client.SetNX(ctx, "processed"+id, 1, 5*time.Minute).Val() {
				work()
			}
		}
	}
	for name, newID := range randomIDs {
		t.Run(name, func(t *testing.T) {
			if name != "a UUID after a hyphen" {
				testlevel.Long(t)
			}
			Explore(t, requestedTwice(newID, recordThenWork), crashTest...)
		})
	}
}

// In the first run, only A takes the lock. B uses another TTL, and only its crash leaves unfinished work.
func TestLockWithAFixedNameIsALeaseWithAnyTTL(t *testing.T) {
	result := resultOf(t, func(run *Run) {
		unfinished := false
		for _, ttl := range []time.Duration{time.Minute, 10 * time.Second} {
			run.Process(func(ctx context.Context, client *redis.Client) {
				if ttl < time.Minute && client.Exists(ctx, "done").Val() == 1 || !client.SetNX(ctx, "lock", 1, ttl).Val() {
					return
				}
				defer client.Del(ctx, "lock")
				require.False(run, unfinished)
				unfinished = ttl < time.Minute
				client.Set(ctx, "done", 1, 0)
				unfinished = false
			})
		}
		run.Wait()
	}, crashTest...)
	require.Contains(t, timeline(result), "A starts 10.001s later")
}

// The first run completes a claim but uses no lock, because A finds no order yet.
func TestClaimDoesNotHideALockOfALaterRun(t *testing.T) {
	result := resultOf(t, func(run *Run) {
		times := 0
		process := func(ctx context.Context, client *redis.Client) {
			if client.Exists(ctx, "order").Val() == 1 {
				lockThenRecord(ctx, client, fixedID(), func() { Step(ctx, "work"); times++ })
			}
		}
		run.Process(process)
		run.Process(process)
		run.Process(func(ctx context.Context, client *redis.Client) {
			client.Set(ctx, "order", "processing", time.Hour)
			client.Persist(ctx, "order")
		})
		run.Wait()
		require.LessOrEqual(run, times, 1)
	}, append(crashTest, Preemptions(0))...)
	require.Contains(t, timeline(result), "starts 10.001s later")
}

//go:build unix

package peers

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"os"
	"regexp"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/support/testlevel"
)

func staysBusy(d day) { d.occupy(time.Hour) }

// stallsPastTheWait first makes a call, so that Redis knows the scripts and can run the late request.
func stallsPastTheWait(d day) {
	require.NoError(d.t, d.call(d.t.Context(), outage, func(context.Context) error { return nil }))
	d.stallFor(dayWait * 5 / 4)
}

// failedWaits returns the bad-day cases behind the page's table of errors, and behind its caveats about waiting.
func failedWaits(p printed) []badCase {
	want := p.failures
	dead := badCase{name: "the servers are dead", wait: outage, before: day.kill, want: want.dead, after: day.restart}
	deadAndBrief := badCase{name: "the servers are dead and the wait is short", wait: dayWait / 10, before: day.kill, want: want.timedOut, after: day.restart}
	fullMemory := badCase{name: "the memory is full at first", wait: outage, work: succeeds, before: func(d day) { d.configure("maxmemory", "1") }, meanwhile: func(d day) {
		time.Sleep(dayWait)
		d.configure("maxmemory", "0")
	}}
	cases := []badCase{
		{name: "the lock stays busy", wait: dayWait + 50*time.Millisecond, before: staysBusy, want: want.busy, busy: true, after: day.deleteKey},
		{name: "the password is wrong", before: day.changePassword, want: want.wrongPassword, after: func(d day) { d.configure("requirepass", "") }},
		{name: "the caller cancels the wait", wait: time.Minute, atMost: outage, before: staysBusy, want: want.cancelled, busy: true, after: day.deleteKey, meanwhile: func(d day) {
			time.Sleep(dayWait / 4)
			d.cancel()
		}},
		{name: "the work returns the same error as a busy lock", want: want.timedOut, busy: true, work: func(d day, ctx context.Context) error {
			return d.call(ctx, dayWait/2, func(context.Context) error { return nil })
		}},
		{name: "the wait expires during a request", wait: dayWait, before: staysBusy, want: want.timedOut, after: day.deleteKey, meanwhile: func(d day) {
			time.Sleep(dayWait / 4)
			d.stallFor(dayWait * 3 / 2)
		}},
		{name: "the last attempt succeeds after the wait", before: stallsPastTheWait, want: want.timedOut, keyMayStay: true, after: func(d day) {
			if p.name == "redislock" {
				require.Eventually(d.t, d.held, dayWait, dayWait/20, "the late request leaves a key")
			}
		}},
		{name: "the servers are dead and the TTL is short", ttl: dayWait / 2, wait: outage, noDeadline: true, before: day.kill, want: want.dead, after: day.restart},
		{name: "the servers die during the wait", wait: outage, before: staysBusy, want: want.dead, after: day.restart, meanwhile: func(d day) {
			time.Sleep(dayWait / 2)
			d.kill()
		}},
	}
	switch p.name {
	case "redislock": // it returns the first error that outlasts the client's retries
		return append(cases, dead, deadAndBrief)
	case "rueidislock":
		deadAndBrief.atLeast, deadAndBrief.atMost = dayTTL/2, longestOverrun
		fullMemory.work, fullMemory.want = nil, want.timedOut // it sleeps although the lock is free
		cases = append(cases, deathDuringAnAttempt(want), badCase{name: "Redis refuses a renewal", want: p.stale, keyMayStay: true, work: func(d day, ctx context.Context) error {
			observer := d.observers[0]
			require.NoError(d.t, observer.ACLSetUser(d.t.Context(), "default", "-@scripting").Err())
			defer observer.ACLSetUser(d.t.Context(), "default", "+@scripting")
			<-ctx.Done()
			require.True(d.t, d.held(), "the work is cancelled before the lease expires")
			return nil
		}})
	}
	return append(cases, dead, deadAndBrief, fullMemory)
}

// longestOverrun limits a short wait of rueidislock on a dead server: two TTLs, and a margin for a slow machine.
const longestOverrun = 2*dayTTL + 2*dayWait

// deathDuringAnAttempt is rueidislock's longest overrun. After a failed attempt, it tries for up to one TTL to delete
// its key. The broken connection also wakes the waiter, so half of the calls make a second attempt after their wait.
func deathDuringAnAttempt(want failures) badCase {
	return badCase{
		name: "the servers die during an attempt", wait: dayWait / 2, atLeast: dayTTL / 2, atMost: longestOverrun,
		before: day.silence, want: want.timedOut, after: day.restart,
		meanwhile: func(d day) {
			time.Sleep(dayWait / 4)
			d.kill()
		},
	}
}

// shortOutages returns the bad-day cases that the retries of the libraries and their clients must hide.
func shortOutages(p printed) []badCase {
	cases := []badCase{
		{name: "the network stalls as the call begins", ttl: longTTL, wait: 5 * dayWait, work: succeeds, before: func(d day) {
			d.stallFor(1200 * time.Millisecond)
		}},
		{name: "a short outage during the wait", durable: true, wait: 2 * outage, work: succeeds, before: func(d day) { d.occupy(2 * dayWait) }, meanwhile: func(d day) {
			time.Sleep(dayWait / 2)
			d.killFor(200 * time.Millisecond)
		}},
		{name: "a short outage during the work", durable: true, ttl: longTTL, work: func(d day, ctx context.Context) error {
			d.killFor(100 * time.Millisecond)
			d.events.Wait()
			time.Sleep(dayWait)
			return ctx.Err()
		}},
		{name: "a short outage during the release", durable: true, ttl: longTTL, work: func(d day, _ context.Context) error {
			d.killFor(200 * time.Millisecond)
			return nil
		}},
	}
	if p.name == "redislock" || p.name == "rueidislock" { // after a longer outage, one has given up and the other may sleep
		return cases
	}
	return append(cases, badCase{name: "the servers restart during the wait", ttl: longTTL, wait: outage + 5*dayWait, work: succeeds, before: staysBusy, meanwhile: func(d day) {
		time.Sleep(dayWait / 2)
		d.killFor(outage)
	}})
}

func TestPageHasTheErrorsOfTheBadDay(t *testing.T) {
	names := map[error]string{
		redislock.ErrNotObtained: "`ErrNotObtained`", redsync.ErrFailed: "`ErrFailed`", errWrongPassword: "`WRONGPASS`",
		syscall.ECONNREFUSED: "`connection refused`", context.DeadlineExceeded: "`context.DeadlineExceeded`",
	}
	for _, file := range []string{"choosing-a-lock.md", "choosing-a-lock.zh-CN.md"} {
		page, err := os.ReadFile(documents + file)
		require.NoError(t, err)
		for library, f := range map[string]failures{"redislock": redislockFailures, "redsync": redsyncFailures, "rueidislock": rueidislockFailures} {
			row := `(?m)^\| ` + library + ` \|`
			for _, err := range []error{f.busy, f.wrongPassword, f.dead} {
				row += " " + regexp.QuoteMeta(names[err]) + `[^|]*\|`
			}
			require.True(t, regexp.MustCompile(row).Match(page), "%s lacks %s", file, row)
		}
	}
}

// With its options unchanged, the snippet uses client tracking, which only a real server has. A waiter then does not
// poll, so only the release can wake it before the lease expires.
func TestSnippetOfRueidislockWakesAWaiterOnARealServer(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	const ttl, wait = time.Hour, time.Minute
	servers := []*realredis.Server{realredis.Start(t)}
	holder, waiter := bindRueidislock(t, servers, ttl), bindRueidislock(t, servers, ttl)
	observer := connect(t, servers, defaultOptions)[0]
	attempts := func() string {
		return observer.InfoMap(t.Context(), "commandstats").Item("Commandstats", "cmdstat_set")
	}

	result := make(chan error, 1)
	require.NoError(t, holder(t.Context(), wait, func(context.Context) error {
		go func() { result <- waiter(t.Context(), wait, func(context.Context) error { return nil }) }()
		time.Sleep(outage) // longer than TryNextAfter
		require.Empty(t, result, "the lock is held")
		require.Regexp(t, "^calls=2,", attempts(), "the waiter does not poll")
		return nil
	}))
	require.NoError(t, <-result)
}

func TestSnippetOfRueidislockBlocksTheLockAfterALostReply(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	server, armed := realredis.Start(t), new(atomic.Bool)
	option := lockerOption(server.Addr(), longTTL)
	option.ClientOption.DialCtxFn = func(ctx context.Context, address string, dialer *net.Dialer, _ *tls.Config) (net.Conn, error) {
		conn, err := dialer.DialContext(ctx, "tcp", address)
		return losesReply{conn, armed}, err
	}
	locker, err := rueidislock.NewLocker(option)
	require.NoError(t, err)
	defer locker.Close()
	call := func(wait time.Duration) error {
		return withRueidislock(t.Context(), locker, "order", wait, func(context.Context) error { return nil })
	}
	require.NoError(t, call(outage))

	armed.Store(true)
	began := time.Now()
	require.ErrorIs(t, call(dayWait), context.DeadlineExceeded)
	require.NoError(t, call(2*longTTL))
	require.Greater(t, time.Since(began), longTTL*9/10)
}

// losesReply breaks once, when it is armed and Redis has replied OK.
type losesReply struct {
	net.Conn
	armed *atomic.Bool
}

func (c losesReply) Read(buffer []byte) (int, error) {
	n, err := c.Conn.Read(buffer)
	if string(buffer[:n]) == "+OK\r\n" && c.armed.CompareAndSwap(true, false) {
		return 0, io.ErrUnexpectedEOF
	}
	return n, err
}

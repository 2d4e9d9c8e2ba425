//go:build unix && long

package realredis_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/internal/check/contract"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/locks"
	setnx "redislocklab/stage1_setnx"
	ownertoken "redislocklab/stage2_owner_token"
	lua "redislocklab/stage3_lua"
	blocking "redislocklab/stage4_blocking"
	renewal "redislocklab/stage5_renewal"
)

// lockErrors has the error values of each lock in beyond.Columns. The quorum has none here: it needs more
// servers.
var lockErrors = []contract.Errors{
	{NotHeld: setnx.ErrNotHeld, Held: setnx.ErrHeld, Busy: setnx.ErrBusy, Invalid: setnx.ErrInvalid},
	{NotHeld: ownertoken.ErrNotHeld, Held: ownertoken.ErrHeld, Busy: ownertoken.ErrBusy, Invalid: ownertoken.ErrInvalid},
	{NotHeld: lua.ErrNotHeld, Held: lua.ErrHeld, Busy: lua.ErrBusy, Invalid: lua.ErrInvalid},
	{NotHeld: blocking.ErrNotHeld, Held: blocking.ErrHeld, Busy: blocking.ErrBusy, Invalid: blocking.ErrInvalid},
	{NotHeld: renewal.ErrNotHeld, Held: renewal.ErrHeld, Busy: renewal.ErrBusy, Invalid: renewal.ErrInvalid, Lost: renewal.ErrLost},
	{NotHeld: fenced.ErrNotHeld, Held: fenced.ErrHeld, Busy: fenced.ErrBusy, Invalid: fenced.ErrInvalid, Lost: fenced.ErrLost},
	{},
	{NotHeld: native.ErrNotHeld, Held: native.ErrHeld, Busy: native.ErrBusy, Invalid: native.ErrInvalid},
}

// nativeIndex is native's place in lockErrors.
const nativeIndex = 7

// rulesAboutTime wait for a lease to end or to be renewed, or limit how long a call takes. They take long, and do not
// depend on the kind of server.
var rulesAboutTime = []string{
	"acquire again after expiry", "unlock after expiry",
	"wait: time limit", "wait: crashed holder", "wait: errors of the context", "wait: cancelled while a command hangs",
	"wait: acquired too late", "wait: no connection, with a time limit", "wait: no connection, without a time limit",
	"wait: connection interrupted", "wait: a lost reply and another owner",
	"context: alive while held", "context: independent of the wait", "context: ends at unlock",
	"context: Redis cannot be reached", "context: one failed renewal",
}

// contractTest tests the contract on one kind of server.
type contractTest struct {
	observer  func() redis.UniversalClient // returns the client with which a rule inspects the server
	client    func() redis.UniversalClient // returns a client for a lock
	aboutTime bool                         // includes rulesAboutTime
}

// testAllContracts tests every lock, without the rules about time.
func testAllContracts(t *testing.T, connect func() redis.UniversalClient) {
	contractTest{observer: connect, client: connect}.testLocks(t, 0, len(lockErrors))
}

// testLocks tests the locks beyond.Columns()[from:to].
func (c contractTest) testLocks(t *testing.T, from, to int) {
	for i, errs := range lockErrors[from:to] {
		subject := beyond.Columns()[from+i]
		if subject.Nodes > 1 {
			continue
		}
		t.Run(subject.Name, func(t *testing.T) {
			skipWithoutDelex(t, subject, c.observer)
			for _, rule := range contract.Rules(subject) {
				if c.aboutTime || !slices.Contains(rulesAboutTime, rule.Name) {
					c.testRule(t, rule, subject, errs)
				}
			}
			if _, renews := subject.Sample().(renewingLock); renews {
				t.Run("renewal while another process waits", func(t *testing.T) { c.testRenewal(t, subject, subject.Name, renewedAfterPing) })
			}
		})
	}
}

// testRule repeats a rule that fails while the machine is late, because the rules have short leases and time limits.
// The last attempt always counts.
func (c contractTest) testRule(t *testing.T, rule contract.Rule, subject locks.Subject, errs contract.Errors) {
	const attempts, noticeable = 5, 30 * time.Millisecond
	for attempt, repeat := 1, true; repeat; attempt++ {
		repeat = false
		t.Run(rule.Name, func(t *testing.T) {
			isLate, stop := realredis.WatchDelays(autoClose(t, c.observer()), noticeable)
			defer stop()
			renamed := subject // each attempt has keys of its own
			renamed.Name = fmt.Sprint(subject.Name, " ", attempt)
			applies := rule.Check(t, renamed, errs, c.environment, func(f contract.Failure) {
				if attempt < attempts && isLate() {
					repeat = true
					t.Skipf("repeated, because the machine was late: %s", f)
				}
				t.Errorf("%s (%s)", f, f.Source)
			})
			if !applies {
				t.Skip("the lock has no token in its key")
			}
		})
	}
}

// environment runs a rule on the server. Some rules wait for Lock or for a channel without a deadline. Such a wait can't be
// interrupted from outside, so after limit the test panics and prints every goroutine's stack, as go test -timeout does.
func (c contractTest) environment(t *testing.T, test func(*testing.T, func() redis.UniversalClient)) {
	deadline := time.AfterFunc(limit, func() {
		debug.SetTraceback("all")
		panic(fmt.Sprintf("%s is still running after %s", t.Name(), limit))
	})
	defer deadline.Stop()
	next := c.observer // the first client of a rule inspects
	test(t, func() redis.UniversalClient {
		client := autoClose(t, next())
		next = c.client
		return client
	})
}

// renewedAfterPing is a TTL whose first renewal comes after the first PING of a waiter, which go-redis sends after 3s.
const renewedAfterPing = 12 * time.Second

// testRenewal lets a process wait until the holder has renewed its lease, and then hands the lock over.
func (c contractTest) testRenewal(t *testing.T, subject locks.Subject, name string, ttl time.Duration) {
	ctx, observer := t.Context(), autoClose(t, c.observer())
	holder := subject.New(autoClose(t, c.client()), name).(renewingLock)
	waiter := subject.New(autoClose(t, c.client()), name).(renewingLock)
	leaseEnd := func() time.Duration { return observer.PExpireTime(ctx, subject.KeyOf(name)).Val() }

	require.NoError(t, holder.Lock(within(t, limit), ttl))
	firstEnd := leaseEnd()
	waiterLocks := lockAsync(waiter, ttl)
	awaitQueue(t, observer, subject.KeyOf(name), 1)
	require.Eventually(t, func() bool { return leaseEnd() > firstEnd }, limit, tick, "no renewal")
	require.NoError(t, context.Cause(holder.Context()))
	require.NoError(t, holder.Unlock(ctx))
	require.NoError(t, await(waiterLocks))
	require.NoError(t, waiter.Unlock(ctx))
}

// Only this server has the rules about time.
func TestContractOnASingleServer(t *testing.T) {
	t.Parallel()
	var names []string
	for _, rule := range contract.Rules(beyond.Columns()[4]) {
		names = append(names, rule.Name)
	}
	require.Subset(t, names, rulesAboutTime)
	connect := asRedis(realredis.Start(t)).Connect
	contractTest{observer: connect, client: connect, aboutTime: true}.testLocks(t, 0, len(lockErrors))
}

func TestContractOnACluster(t *testing.T) {
	t.Parallel()
	c := realredis.StartCluster(t, false)
	testAllContracts(t, c.Client)
}

func TestContractWithSentinel(t *testing.T) {
	t.Parallel()
	s := realredis.StartSentinel(t)
	testAllContracts(t, s.Client)
}

// documentedRights returns the permissions that redis-configuration.md recommends.
func documentedRights(t *testing.T) string {
	return documented(t, `(?m)^    ACL SETUSER locker on >password (.*)$`)
}

func TestContractWithMinimalRights(t *testing.T) {
	t.Parallel()
	testRights(t, documentedRights(t), 0, nativeIndex) // native and any later lock need other permissions
}

func TestContractOfStages1To3WithFewerRights(t *testing.T) {
	t.Parallel()
	testRights(t, "~lock:* +get +set +del +eval +evalsha", 0, 3)
}

// testRights tests the locks beyond.Columns()[from:to] as a user with only these rights. It fails if the
// server has refused anything.
func testRights(t *testing.T, rights string, from, to int) {
	s := realredis.Start(t)
	admin := autoClose(t, s.Client())
	createUser(t, admin, "locker", rights)
	locker := func() redis.UniversalClient {
		return redis.NewClient(&redis.Options{Addr: s.Addr(), Username: "locker", Password: "password", MaxRetries: -1, DisableIdentity: true})
	}
	restricted := autoClose(t, locker())
	for _, forbidden := range [][]any{{"FLUSHALL"}, {"SET", "other", "1"}, {"GET", "other"}, {"KEYS", "*"}, {"PUBLISH", "other", ""}, {"CONFIG", "GET", "*"}} {
		require.ErrorContains(t, restricted.Do(t.Context(), forbidden...).Err(), "NOPERM", "%v", forbidden)
	}
	require.NoError(t, admin.Do(t.Context(), "ACL", "LOG", "RESET").Err())
	contractTest{observer: asRedis(s).Connect, client: locker}.testLocks(t, from, to)
	requireNothingRefused(t, admin)
}

// A Cluster client also needs to find out which server has a key.
func TestClusterNeedsTwoMoreRights(t *testing.T) {
	t.Parallel()
	c := realredis.StartCluster(t, false)
	for _, s := range c.Primaries {
		admin := autoClose(t, s.Client())
		createUser(t, admin, "locker", documentedRights(t)+" +cluster|slots +command")
		defer requireNothingRefused(t, admin)
	}
	locker := func() redis.UniversalClient {
		return redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{c.Primaries[0].Addr()},
			Username: "locker", Password: "password", DisableIdentity: true,
			MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled}})
	}
	test := contractTest{observer: c.Client, client: locker}
	for _, name := range []string{"one", "two", "three", "four", "five"} { // on all servers
		test.testRenewal(t, beyond.Columns()[4], name, 3*lease)
	}
}

func createUser(t *testing.T, admin *redis.Client, user, rights string) {
	command := []any{"ACL", "SETUSER", user, "on", ">password"}
	for _, right := range strings.Fields(rights) {
		command = append(command, right)
	}
	require.NoError(t, admin.Do(t.Context(), command...).Err())
}

func requireNothingRefused(t *testing.T, admin *redis.Client) {
	require.Empty(t, admin.Do(context.Background(), "ACL", "LOG").Val())
}

func TestContractOverTLS(t *testing.T) {
	t.Parallel()
	cert, key, roots := certificate(t)
	// With RESP3, go-redis mistakes the TLS session ticket for a push message, and hangs.
	s := realredis.StartWith(t, redis.Options{TLSConfig: &tls.Config{RootCAs: roots}, Protocol: 2},
		"--tls-cert-file", cert, "--tls-key-file", key, "--tls-ca-cert-file", cert, "--tls-auth-clients", "no")
	plain := autoClose(t, redis.NewClient(&redis.Options{Addr: s.Addr(), MaxRetries: -1, DialerRetries: 1}))
	require.Error(t, plain.Ping(t.Context()).Err(), "the server accepts only TLS")
	testAllContracts(t, asRedis(s).Connect)
}

// certificate writes the certificate that Go uses in its own tests for 127.0.0.1. It returns the files, and
// the roots that a client needs.
func certificate(t *testing.T) (cert, key string, roots *x509.CertPool) {
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	private, err := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	folder := t.TempDir()
	cert, key = filepath.Join(folder, "cert.pem"), filepath.Join(folder, "key.pem")
	for file, block := range map[string]*pem.Block{
		cert: {Type: "CERTIFICATE", Bytes: server.Certificate().Raw},
		key:  {Type: "PRIVATE KEY", Bytes: private},
	} {
		require.NoError(t, os.WriteFile(file, pem.EncodeToMemory(block), 0o600))
	}
	roots = x509.NewCertPool()
	roots.AddCert(server.Certificate())
	return cert, key, roots
}

//go:build unix && long

package realredis_test

import (
	"context"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/beyond/fenced"
	"redislocklab/simulations/beyond/native"
	"redislocklab/simulations/contract"
	"redislocklab/simulations/realredis"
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

// testAllContracts tests every lock. observer returns the client with which a rule inspects the server, and
// client those of the locks.
func testAllContracts(t *testing.T, observer, client func() redis.UniversalClient) {
	testContracts(t, 0, len(lockErrors), observer, client)
}

// testContracts tests the locks beyond.Columns()[from:to].
func testContracts(t *testing.T, from, to int, observer, client func() redis.UniversalClient) {
	for i, errs := range lockErrors[from:to] {
		subject := beyond.Columns()[from+i]
		if subject.Nodes > 1 {
			continue
		}
		t.Run(subject.Name, func(t *testing.T) {
			skipWithoutDelex(t, subject, observer)
			contract.Test(t, subject, errs, func(t *testing.T, test func(*testing.T, func() redis.UniversalClient)) {
				next := observer // the first client of a rule inspects
				test(t, func() redis.UniversalClient {
					c := autoClose(t, next())
					next = client
					return c
				})
			})
		})
	}
}

func TestContractOnACluster(t *testing.T) {
	t.Parallel()
	c := realredis.StartCluster(t, false)
	testAllContracts(t, c.Client, c.Client)
}

func TestContractWithSentinel(t *testing.T) {
	t.Parallel()
	s := realredis.StartSentinel(t)
	testAllContracts(t, s.Client, s.Client)
}

// documentedRights returns the rights that redis-configuration.md recommends.
func documentedRights(t *testing.T) string {
	readme, err := os.ReadFile("../docs/redis-configuration.md")
	require.NoError(t, err)
	line := regexp.MustCompile(`(?m)^    ACL SETUSER locker on >password (.*)$`).FindSubmatch(readme)
	require.NotNil(t, line, "redis-configuration.md has no such line")
	return string(line[1])
}

func TestContractWithMinimalRights(t *testing.T) {
	t.Parallel()
	testRights(t, documentedRights(t), 0, len(lockErrors)-1) // native has rights of its own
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
	testContracts(t, from, to, asRedis(s).Connect, locker)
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
	a, b := autoClose(t, locker()), autoClose(t, locker())
	for _, name := range []string{"one", "two", "three", "four", "five"} { // on all servers
		holder, waiter := renewal.New(a, name), renewal.New(b, name)
		require.NoError(t, holder.Lock(t.Context(), lease))
		waiterLocks := lockAsync(waiter, lease)
		time.Sleep(lease / 2)
		require.NoError(t, holder.Context().Err())
		require.NoError(t, holder.Unlock(t.Context()))
		require.NoError(t, await(waiterLocks))
		require.NoError(t, waiter.Unlock(t.Context()))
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

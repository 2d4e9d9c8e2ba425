package peers

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis/rueidislock"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// snippetVerdicts has the columns of the table in choosing-a-lock.md. A snippet holds in all races that are not listed.
var snippetVerdicts = []struct {
	name    string
	subject locks.Subject
	broken  []string
}{
	{"redislock", redislockSnippet(), []string{"lost-reply", "resent", "dead-connection", "stop-the-world", "failover"}},
	{"redsync", redsyncSnippet(1), []string{"lost-reply", "resent", "dead-connection", "stop-the-world", "failover"}},
	{"redsync on three servers", redsyncSnippet(3), []string{"dead-connection", "stop-the-world"}},
	{"rueidislock", rueidislockSnippet(), []string{"handoff", "resent", "partition", "dead-connection", "stop-the-world", "failover"}},
}

func requireSnippetVerdict(t *testing.T, race world.Scenario, subject locks.Subject, broken bool) {
	t.Helper()
	want := verdict.Holds
	if broken {
		want = verdict.Broken
	}
	report := simulations.Play(t, race, subject)
	t.Logf("%s\n%s", report.Verdict, report)
	report.Require(t, want, race.About)
}

func TestSnippetsInTheRaces(t *testing.T) {
	for _, s := range snippetVerdicts {
		for _, race := range simulations.Scenarios() {
			t.Run(s.name+"/"+race.Name, func(t *testing.T) {
				requireSnippetVerdict(t, race, s.subject, slices.Contains(s.broken, race.Name))
			})
		}
	}
}

// The page has a row for each race that breaks a snippet, and for no other.
func TestSnippetsOnThePage(t *testing.T) {
	for _, page := range []string{"../docs/choosing-a-lock.md", "../docs/choosing-a-lock.zh-CN.md"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, race := range simulations.Scenarios() {
			start, marks := "\n| `"+race.Name+"` |", ""
			for _, s := range snippetVerdicts {
				if slices.Contains(s.broken, race.Name) {
					marks += " ❌ |"
				} else {
					marks += " ✅ |"
				}
			}
			if strings.Contains(marks, "❌") {
				require.Contains(t, string(text), start+marks, page)
			} else {
				require.NotContains(t, string(text), start, page)
			}
		}
	}
}

func TestSnippetOfRedsyncWhenAServerLosesItsKey(t *testing.T) {
	for name, broken := range map[string]bool{"restart-empty": true, "restart-late": false, "clock-jump": true} {
		t.Run(name, func(t *testing.T) {
			race, err := simulations.FindScenario(name, beyond.Scenarios())
			require.NoError(t, err)
			requireSnippetVerdict(t, race, redsyncSnippet(3), broken)
		})
	}
}

// redsync deletes its key after a lost reply, but only if its wait outlasts the read timeout of the client.
func TestSnippetOfRedsyncWithALongWaitSurvivesALostReply(t *testing.T) {
	race := world.Scenario{About: judge.NoOrphan, Story: func(w *world.World) {
		w.A.LoseReplySomewhere()
		w.A.Lock(world.TTL, time.Minute)
		w.Advance(6 * time.Second)
		require.True(t, w.A.Inside())
	}}
	requireSnippetVerdict(t, race, redsyncSnippet(1), false)
}

func TestSnippetOfRueidislockNeedsItsLimitForAReply(t *testing.T) {
	acquires := func(subject locks.Subject) (inside bool) {
		simulations.Play(t, world.Scenario{About: judge.Exclusion, Story: func(w *world.World) {
			w.A.SlowDown(25 * time.Millisecond)
			w.A.Lock(world.TTL, time.Second)
			w.Advance(2 * time.Second)
			inside = w.A.Inside()
		}}, subject)
		return inside
	}
	require.True(t, acquires(rueidislockSnippet()))
	require.False(t, acquires(rueidislockSnippet(func(o *rueidislock.LockerOption) { o.TryNextAfter = 0 })), "the default, 20 ms")
}

// What a snippet returns to its caller, which no race checks.
func TestSnippetsReturnErrors(t *testing.T) {
	const ttl, wait = 10 * time.Second, time.Second
	for _, subject := range []locks.Subject{redislockSnippet(), redsyncSnippet(1), rueidislockSnippet()} {
		t.Run(subject.Name, func(t *testing.T) {
			embedded.InBubble(t, func(t *testing.T, connect func() redis.UniversalClient) {
				client, key := connect(), subject.KeyOf("order")
				run := subject.Holder([]redis.UniversalClient{client}, "order").(*snippetLock).run

				require.NoError(t, run(t.Context(), ttl, wait, func(held context.Context) error {
					require.Error(t, run(t.Context(), ttl, wait, func(context.Context) error {
						t.Error("two holders")
						return nil
					}))
					time.Sleep(wait)
					return held.Err()
				}), "the time limit of the wait must not end the work")

				ctx, cancel := context.WithCancel(t.Context())
				failure := errors.New("the work has failed")
				require.ErrorIs(t, run(ctx, ttl, wait, func(held context.Context) error {
					cancel()
					time.Sleep(time.Second)
					require.Error(t, held.Err(), "the work is told to stop")
					require.EqualValues(t, 1, client.Exists(t.Context(), key).Val(), "the lock is held until the work has stopped")
					return failure
				}), failure)
				require.Zero(t, client.Exists(t.Context(), key).Val(), "a cancelled caller releases the lock")

				require.Error(t, run(t.Context(), ttl, wait, func(context.Context) error {
					require.NoError(t, client.Set(t.Context(), key, "another holder", 0).Err())
					time.Sleep(ttl)
					return nil
				}), "the work has succeeded, but the lock was lost")
			})
		})
	}
}

package lab

import (
	"context"
	"crypto/rand"
	"html"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

func TestPageExplainsEveryPromise(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for language, gap := range map[string]string{"en": `says that\s+This run|promise: $`, "zh": `：这次运行|：$`} {
		i18n.Use(language)
		for _, promise := range append(oracle.Invariants(), oracle.Sound) {
			for _, result := range []verdict.Verdict{verdict.Holds, verdict.Broken} {
				run := report.Run{What: report.OneInterleaving, About: promise}
				run.Verdict, run.Violation.Invariant, run.Trace = result, promise, trace.Trace{{Kind: trace.Entered, Actor: "A"}}
				require.NotRegexp(t, gap, run.Sentence())
			}
		}
	}
}

// The result of the first check stands in for every race and search, although none of them has run.
func TestPageSaysOnlyWhatTheFirstCheckDid(t *testing.T) {
	for name, subject := range map[string]locks.Subject{
		"never releases": leaseOnly(nil),
		"leaves a goroutine": leaseOnly(func() {
			go func() { select {} }()
		}),
	} {
		race, bounds := races.All()[0], explorer.Bounds{}
		judged := findings.Judged{Findings: []findings.Finding{
			findings.Finding{Race: race.Name}.With(races.NewSimulation(subject, races.Traits{}).Play(t, race)),
			findings.Finding{Bounds: &bounds}.With(explorer.Explore(t, subject, bounds)),
		}}
		lock := userlock.Lock{Folder: "mine"}
		page := newLab(t).lockPage(lock, lock.Conclude(judged))
		require.Contains(t, page.Title, "BROKEN: sound", name)
		require.Empty(t, page.Orders, name)
		require.Empty(t, lock.Conclude(judged).Tested, name)
		require.NotEmpty(t, len(page.Highlights)+len(page.Undrawn), name)
		for _, h := range page.Highlights {
			require.Len(t, h.Runs, 1, "%s: a stage's run of the race is no comparison", name)
			require.Equal(t, "first check on mine", h.Runs[0].Name(), name)
			require.Contains(t, h.Runs[0].Sentence(), "without any fault", name)
			require.NotContains(t, h.Runs[0].Sentence(), "crash", name)
		}
		require.Equal(t, verdict.NotOffered, page.Tables[0].Rows[0][0].Verdict, "%s: the race never began", name)
	}
}

func TestPageDescribesASearchWithoutARun(t *testing.T) {
	panicked := verdict.Report{Verdict: verdict.Broken, Violation: oracle.Violation{Invariant: oracle.Sound, Text: "A panics"}}
	for want, result := range map[string]verdict.Report{
		">1 schedule, no violation":  {Verdict: verdict.Holds, Schedules: 1},
		">2 schedules, no violation": {Verdict: verdict.Holds, Schedules: 2},
		"after 1 schedule without":   {Verdict: verdict.Stopped, Schedules: 1},
		">A panics":                  panicked,
	} {
		c := conclusion.Conclusion{Explorations: []findings.Finding{findings.Finding{Bounds: &explorer.Bounds{}}.With(result)}}
		var page strings.Builder
		require.NoError(t, newLab(t).lockPage(userlock.Lock{}, c).Write(&page))
		require.True(t, strings.Contains(html.UnescapeString(page.String()), want), want)
	}
}

// leaseOnlyLock leaves its key until the lease expires.
type leaseOnlyLock struct {
	client   redis.UniversalClient
	key      string
	onUnlock func() // may be nil
}

func leaseOnly(onUnlock func()) locks.Subject {
	return locks.Subject{Name: "mine", New: func(client redis.UniversalClient, name string) locks.Locker {
		return leaseOnlyLock{client, "lock:{" + name + "}", onUnlock}
	}}
}

func (l leaseOnlyLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, rand.Text(), ttl).Result()
}

func (l leaseOnlyLock) Unlock(context.Context) error {
	if l.onUnlock != nil {
		l.onUnlock()
	}
	return nil
}

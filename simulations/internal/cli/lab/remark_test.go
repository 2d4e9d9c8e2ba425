package lab

import (
	"html"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

// remarksOnPage returns how often the page about a lock shows a remark.
func (l testLab) remarksOnPage(lock userlock.Lock, c conclusion.Conclusion, remark string) int {
	l.T.Helper()
	require.NotEmpty(l.T, remark)
	var page strings.Builder
	require.NoError(l.T, l.lockPage(lock, c).Write(&page))
	return strings.Count(html.UnescapeString(page.String()), remark)
}

func TestPageShowsTheRemarkOfEachViolation(t *testing.T) {
	broken := func(race string, promise oracle.Invariant, events ...trace.Event) findings.Finding {
		return findings.Finding{Race: race}.With(verdict.Report{
			Verdict: verdict.Broken, Cause: cause.RefusalForgets, Violation: oracle.Violation{Invariant: promise}, Trace: events,
		})
	}
	entered := trace.Event{Kind: trace.Entered, Actor: "A"}
	drawn := broken("misdelete", oracle.OwnerOnly, entered)
	t.Cleanup(func() { i18n.Use("") })
	for name, test := range map[string]struct {
		findings []findings.Finding
		want     int
	}{
		"a highlight":           {[]findings.Finding{drawn}, 1},
		"a run in the table":    {[]findings.Finding{drawn, broken("gc-pause", oracle.OwnerOnly, entered)}, 2},
		"no run to draw":        {[]findings.Finding{broken("misdelete", oracle.OwnerOnly)}, 1},
		"a promise never given": {[]findings.Finding{broken("stop-the-world", oracle.Fenced, entered)}, 0},
	} {
		for _, language := range []string{"en", "zh"} {
			i18n.Use(language)
			lock := userlock.Lock{Folder: "mine"}
			c := lock.Conclude(findings.Judged{Promises: []oracle.Invariant{oracle.OwnerOnly}, Findings: test.findings})
			require.Equal(t, test.want, newLab(t).remarksOnPage(lock, c, conclusion.Remark(drawn)), "%s, %s", name, language)
		}
	}
}

// Each kind of run is replayed differently, so there is a lock for each.
func TestReplayAndPageRepeatTheRemarkOfTheJudge(t *testing.T) {
	testlevel.Long(t)
	source, err := os.ReadFile("../../judge/userlock/testdata/locks/abandoned_attempt/lock.go")
	require.NoError(t, err)
	const release = "return release.Run(context.WithoutCancel(ctx), l.client, []string{l.key}, l.token).Err()"
	const acquire = "return acquire.Run(ctx, l.client, []string{l.key}, l.token, ttl.Milliseconds()).Bool()"
	const acceptsReadOnly = `token := rand.Text()
		acquired, err := acquire.Run(ctx, l.client, []string{l.key}, token, ttl.Milliseconds()).Bool()
		if acquired || redis.HasErrorPrefix(err, "READONLY") { l.token = token; return true, nil }
		return false, err`
	withoutLock := []string{") Lock(", ") wait("}
	for kind, test := range map[string]struct {
		edits []string
		is    func(findings.Finding) bool
	}{
		"race": {nil, func(f findings.Finding) bool { return f.Race != "" }},
		"sequence": {
			append([]string{acquire, acceptsReadOnly}, withoutLock...),
			func(f findings.Finding) bool { return f.Sequences },
		},
		"schedule": {
			append([]string{release, "defer func() { l.token = \"\" }(); if l.token == \"\" { return nil }; " + release,
				"return acquire.Run", "if l.token == \"\" { l.token = rand.Text() }; return acquire.Run"}, withoutLock...),
			func(f findings.Finding) bool { return f.Bounds != nil },
		},
	} {
		t.Run(kind, func(t *testing.T) {
			lab, folder := newLab(t), t.TempDir()
			edited := strings.NewReplacer(test.edits...).Replace(string(source))
			require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(edited), 0o644))
			lock, err := parseLock(arguments{lock: folder})
			require.NoError(t, err)
			judged, err := lab.runLock(lock)
			require.NoError(t, err)
			c := lock.Conclude(judged)
			require.NotEmpty(t, c.Violations, c.Compiler)
			worst := c.Violations[0]
			require.True(t, test.is(worst), worst.Story)
			remark := conclusion.Remark(worst)
			require.Positive(t, lab.remarksOnPage(lock, c, remark))

			require.NoError(t, lab.Run(shellWords(replayLockCommand(lock, c, worst))[1:], false))
			require.Contains(t, strings.Join(strings.Fields(lab.out.String()), " "), remark)
		})
	}
}

// Without PROMISES, the replay would excuse the lost reply that the judge has rejected.
func TestReplayOfARaceKeepsThePromises(t *testing.T) {
	lock, err := parseLock(arguments{lock: "mine", promises: "no-orphan"})
	require.NoError(t, err)
	command := replayLockCommand(lock, conclusion.Conclusion{Argument: "mine"}, findings.Finding{Race: "lost-reply"})
	require.Equal(t, "make replay LOCK=mine RACE=lost-reply PROMISES=no-orphan", command)
}

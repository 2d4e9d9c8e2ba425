package lab

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestEveryJSONFieldIsDescribed(t *testing.T) {
	source, err := os.ReadFile("judge_json.go")
	require.NoError(t, err)
	var check func(reflect.Type)
	check = func(part reflect.Type) {
		switch part.Kind() {
		case reflect.Slice, reflect.Pointer:
			check(part.Elem())
		case reflect.Struct:
			for field := range part.Fields() {
				name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
				described := regexp.MustCompile(`(?m)^//\t *` + name + `  +\S`).Match(source)
				require.True(t, name != "" && described, "the comment of jsonResult must describe %s.%s", part, field.Name)
				check(field.Type)
			}
		}
	}
	check(reflect.TypeFor[jsonResult]())
}

func TestJudgeAsJSON(t *testing.T) {
	testlevel.Long(t)
	writeLock := func(text string) string {
		folder := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(folder, "lock.go"), []byte(text), 0o600))
		return folder
	}
	unsupported := writeLock(`package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct{ client redis.UniversalClient }

func New(client redis.UniversalClient, _ string) *Lock { return &Lock{client} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	err := l.client.Do(ctx, "HPEXPIRE", "lock", ttl.Milliseconds(), "FIELDS", 1, "owner").Err()
	return err == nil, err
}

func (l *Lock) Unlock(ctx context.Context) error { return l.client.Del(ctx, "lock").Err() }
`)
	polling := writeLock(`package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct{ client redis.UniversalClient }

func New(client redis.UniversalClient, _ string) *Lock { return &Lock{client} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, "lock", "", ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error {
	return l.client.Del(context.WithoutCancel(ctx), "lock").Err()
}

func (l *Lock) Lock(ctx context.Context, ttl time.Duration) error {
	pause := 100 * time.Millisecond
	for attempts := 1; ; attempts++ {
		l.client.Exists(ctx, "lock")
		if ok, err := l.TryLock(ctx, ttl); ok || err != nil {
			return err
		}
		if attempts == 12 {
			pause = 5 * time.Second // too long
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}
`)
	for name, test := range map[string]struct {
		folder, faults string
		status         error
		check          func(jsonResult)
	}{
		"holds": {folder: "stage3_lua", faults: "0", check: func(r jsonResult) {
			require.Equal(t, verdict.Holds, r.Verdict)
			require.Equal(t, []oracle.Invariant{oracle.OwnerOnly, oracle.NoOrphan}, r.Kept)
			require.Equal(t, "lock:{order}", r.Key)
			require.Positive(t, r.Explorations[0].Schedules)
			require.Len(t, r.Races, len(races.All()))
			played := 0
			for _, race := range r.Races {
				if race.Verdict == verdict.Holds || race.Verdict == verdict.Broken {
					played++
				}
			}
			require.Contains(t, r.Tested, fmt.Sprintf("%d races.", played))
			require.NotEmpty(t, r.Rules)
			const reason = "the race needs a lock that can wait, with Lock(ctx, ttl)"
			require.Equal(t, jsonStep{Race: "handoff", Verdict: "not applicable", Reason: reason}, r.Races[3])
			require.Contains(t, r.Races, jsonStep{Race: "overrun", Verdict: verdict.Broken, Promise: oracle.Exclusion,
				Text: "A and B are in the critical section at the same time", NotPromised: true})
		}},
		"broken": {folder: "stage2_owner_token", faults: "0", status: exitStatus(1), check: func(r jsonResult) {
			require.Equal(t, verdict.Broken, r.Verdict)
			require.Equal(t, []oracle.Invariant{oracle.OwnerOnly, oracle.Exclusion}, r.Broken)
			violation := r.Violations[0]
			require.Equal(t, []any{conclusion.TwoHolders, "3"}, []any{r.Consequence, violation.Solution})
			require.Equal(t, "A deleted the lock that B holds", violation.Text)
			require.Equal(t, "make replay LOCK=stage2_owner_token SCHEDULE=AAAtBA", violation.Replay)
			require.Contains(t, violation.Timeline, "<- was B's")
			require.Equal(t, jsonEvent{Seconds: 10, Process: "A", Action: "DEL", Result: "1", Conflict: trace.KeyDeleted}, violation.Events[len(violation.Events)-1])
		}},
		"polls with two commands": {folder: polling, faults: "0", status: exitStatus(1), check: func(r jsonResult) {
			i := slices.IndexFunc(r.Violations, func(v jsonViolation) bool { return v.Promise == oracle.BoundedWait })
			require.GreaterOrEqual(t, i, 0, "%+v", r)
			require.Contains(t, r.Violations[i].Events, jsonEvent{
				Seconds: 1.1, Process: "B", Action: "(last 2: 10 times more)", Owner: "A", Group: jsonGroup{Events: 2, Times: 10},
			})
		}},
		"not judged": {folder: unsupported, status: notJudged, check: func(r jsonResult) {
			require.Equal(t, verdict.NotJudged, r.Verdict)
			require.Contains(t, r.Reason, "HPEXPIRE")
		}},
		"does not compile": {folder: writeLock("package lock\n\nfunc New( {}\n"), status: notJudged, check: func(r jsonResult) {
			require.Equal(t, "the lock does not compile", r.Reason)
			require.Contains(t, r.CompilerErrors, "lock.go:3:11: ")
		}},
		"no such folder": {folder: "../nowhere", status: notJudged, check: func(r jsonResult) { require.Contains(t, r.Reason, "nowhere") }},
		"a wrong bound":  {folder: "stage3_lua", faults: "x", status: notJudged, check: func(r jsonResult) { require.Contains(t, r.Reason, "FAULTS=x") }},
	} {
		t.Run(name, func(t *testing.T) {
			lab := labWithBuiltStages(t)
			require.ErrorIs(t, lab.Run([]string{"judge", test.folder, "2", "1", test.faults, "", "json"}, false), test.status)
			var result jsonResult
			require.NoError(t, json.Unmarshal(lab.out.Bytes(), &result), "only JSON is printed")
			require.Equal(t, test.folder, result.Lock)
			test.check(result)

			all := map[string]any{}
			require.NoError(t, json.Unmarshal(lab.out.Bytes(), &all))
			for _, list := range []string{"methods", "kept", "broken", "violations", "races", "explorations", "rules"} {
				require.IsType(t, []any{}, all[list], list)
			}
		})
	}
	lab := newLab(t)
	require.Equal(t, "FORMAT=xml is unknown: use FORMAT=json, or no FORMAT for text\n", lab.run(notJudged, "judge", "stage3_lua", "", "", "", "", "xml"))
}

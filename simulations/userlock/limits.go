package userlock

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/external"
	"redislocklab/simulations/internal/lacks"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/verdict"
)

// A limit of the simulation is never the fault of the lock. A program that meets one is judged in real time. A lock in Go
// is not judged, except on the server of REDIS_URL.

// lacksFile is next to the results. It names the first feature that the lock has used and the embedded Redis lacks.
func lacksFile(results string) string { return filepath.Join(filepath.Dir(results), "lacks") }

// observeLacks makes the child process react when the lock uses a feature that the embedded Redis lacks.
func (s *session) observeLacks() {
	var first sync.Once
	lacks.Observe(func(feature string) {
		switch {
		case s.Program != "":
			external.RefuseSimulation(feature)
		case s.Results != "":
			first.Do(func() { _ = os.WriteFile(lacksFile(s.Results), []byte(feature), 0o600) })
		}
	})
}

// excuse withdraws what may only be the reaction of a lock to a missing feature: a panic, the end of the process, and
// broken rules. Other runs notice that by themselves.
func (j *Judged) excuse(feature string) {
	report := verdict.Report{Verdict: verdict.NotJudged, Lacks: feature, Reason: feature + " is unknown to the embedded Redis"}
	if j.Crash != "" && !j.Last().OnServer {
		j.Crash, j.Reason = "", report.Reason
	}
	for i, f := range j.Findings {
		if f.Verdict == verdict.Broken && !f.OnServer && (f.Invariant == judge.Sound || f.Rule != "") {
			f.Message, f.Transcript, f.Admitted = "", "", false
			j.Findings[i] = f.with(report)
		}
	}
}

// withRedis calls f with an empty server for a trial run in real time. If the simulation has failed, the embedded Redis may
// be the reason, so that is a redis-server if there is one.
func (s *session) withRedis(f func(connect func() redis.UniversalClient)) {
	if s.RealTime != "" {
		if server := realredis.StartIfInstalled(s.t); server != nil {
			f(server.Connect) // the clients end with the process
			return
		}
	}
	locks.WithRedis(f)
}

// whyUnfit returns why the races of a program say nothing about its lock in real time; "": they do.
func (s *session) whyUnfit() (reason string) {
	if reason = s.unusable; reason == "" && s.program.ReadsClock() {
		s.withRedis(func(connect func() redis.UniversalClient) {
			if s.endsLeaseItself(connect) {
				reason = "the lease of the lock is not the TTL of its key"
			}
		})
	}
	if reason == "" && s.results.Key == "" && external.MetLimit(s.RealTime) {
		reason = "the judge has not found the key of the lock"
	}
	if reason != "" && external.MetLimit(s.RealTime) {
		return fmt.Sprintf("%s; in real time, %s", s.RealTime, reason)
	}
	return reason
}

// endsLeaseItself reports whether the key of a lock that reads its clock outlasts the lease. The end of the lease is then
// in the value, where the judge cannot see it.
func (s *session) endsLeaseItself(connect func() redis.UniversalClient) bool {
	ctx, subject := context.Background(), s.onServer()
	holder, other := s.realTime.As(0).New(connect(), nameOfSample), s.realTime.As(1).New(connect(), nameOfSample)
	left := func() time.Duration { return connect().PTTL(ctx, subject.KeyOf(nameOfSample)).Val() }
	_, _ = holder.TryLock(ctx, leaseOfTest)
	defer func() { _ = holder.Unlock(ctx) }()
	if left() == -1 { // the key does not expire
		return true
	}
	time.Sleep(leaseOfTest + leaseOfTest/4)
	if left() < leaseOfTest/4 {
		return false
	}
	acquired, _ := other.TryLock(ctx, leaseOfTest)
	if acquired {
		_ = other.Unlock(ctx)
	}
	return acquired
}

// leaveIfOnlySimulationFails continues in real time if a program does not work at all in a simulated race, but does in real
// time. It may compare its own clock with that of the server, for example.
func (s *session) leaveIfOnlySimulationFails(f Finding) {
	if f.Verdict != verdict.Broken || f.Invariant != judge.Sound || f.OnServer || s.unusable != "" {
		return
	}
	if text := f.Sentence(); strings.HasPrefix(text, cannotAcquire) || strings.HasPrefix(text, doesNotRelease) {
		external.RefuseSimulation("an unknown feature, perhaps its own clock")
	}
}

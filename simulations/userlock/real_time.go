package userlock

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/locks"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// A program in another language has its own clock, which the simulation cannot control. So what depends on that clock is
// judged in real time.

// InRealTime ends the name of a race of a program that runs in real time.
const InRealTime = " in real time"

// leaseOfTest is long enough for locks that round their leases to seconds.
const leaseOfTest = time.Second

// examineProgram uses the lock of a program, to find its key, and whether the program sends commands between two calls.
func (s *session) examineProgram() {
	locks.WithRedis(func(connect func() redis.UniversalClient) {
		s.results.Key = s.useOnce(s.realTime, leaseOfTest, connect, func(lease time.Duration) {
			if reason := s.awaitRenewal(lease); reason != "" {
				s.RealTime, s.traits.Renews = cmp.Or(s.RealTime, reason), []string{"TryLock"}
			}
			if lease > 2*leaseOfTest {
				s.unfit = fmt.Sprintf("the lease of the lock is %s, but the call asks for %s", lease.Round(time.Second), leaseOfTest)
			}
		})
	})
	locks.WithRedis(s.program.CheckTry)
	if s.traits.Renews == nil && slices.Contains(s.results.Methods, "Lock") {
		locks.WithRedis(s.examineWait)
	}
	s.results.RealTime = s.RealTime
}

// examineWait finds out whether a program has a watchdog only for a lock that it has waited for.
func (s *session) examineWait(connect func() redis.UniversalClient) {
	ctx, cancel := context.WithTimeout(context.Background(), world.TTL)
	defer cancel()
	lock := s.realTime.New(connect(), nameOfSample)
	if lock.(locks.Waiter).Lock(ctx, leaseOfTest) != nil {
		return
	}
	if s.awaitRenewal(leaseOfTest) != "" {
		s.traits.Renews = []string{"Lock"}
	}
	_ = lock.Unlock(ctx)
}

// awaitRenewal returns which command the program sends by itself during a lease; "": none.
func (s *session) awaitRenewal(lease time.Duration) (reason string) {
	const late = time.Second // on a busy machine
	return s.program.AwaitCommandBetweenCalls(min(max(lease, leaseOfTest)+late, 30*time.Second))
}

// needsRealTime reports whether the simulation cannot run a race with the lock of a program.
func (s *session) needsRealTime(race races.Race) bool {
	switch {
	case s.Program == "" || race.OneProcess || race.OwnServers && s.RealTime == "":
		return false
	case s.RealTime != "" || race.Further() && s.traits.Renews != nil:
		return true
	}
	waits := slices.Contains(s.results.Methods, "Lock")
	return waits && race.Waits || s.traits.Notifies && (race.About == judge.Exclusion || race.About == judge.Told || race.Renews)
}

const runsInRealTime = "the race runs in real time"

// notSimulated is in the place of the simulated race.
func notSimulated(race races.Race) step {
	return step{Finding{Step: race.Name, Race: race.Name}, func(f Finding) Finding {
		if f.Verdict, f.Reason = verdict.NotOffered, runsInRealTime; race.OwnServers {
			f.Reason = "the race needs servers of its own, and the lock is judged on one in real time"
		}
		return f
	}}
}

// realTimeSteps returns the races of a program that run in real time: all on the server of REDIS_URL, or those that
// cannot be simulated on a redis-server of this process.
func (s *session) realTimeSteps() (steps []step) {
	var server *realredis.Redis
	all := os.Getenv("REDIS_URL") != "" && !s.Offline
	if all {
		server, _ = realredis.FromEnvironment() // the caller has checked it
	}
	for _, race := range races.All() {
		lacksMethod := race.Waits && !slices.Contains(s.results.Methods, "Lock") || race.Renews && !s.traits.Notifies
		if race.OwnServers || race.OneProcess || lacksMethod || race.Watchdog && s.traits.Renews == nil || !all && !s.needsRealTime(race) {
			continue
		}
		if len(steps) == 0 && s.unfit == "" {
			s.unfit = s.whyUnfit()
		}
		if server == nil && s.unfit == "" {
			server = realredis.StartIfInstalled(s.t)
		}
		switch {
		case s.unfit != "":
			steps = append(steps, notJudged(race, s.unfit))
		case server == nil:
			steps = append(steps, notJudged(race, s.whyRealTime()+", and there is no server for that: install redis-server, or set REDIS_URL"))
		default:
			steps = append(steps, s.serverStep(patientClients(*server), race, s.onServer()))
		}
	}
	return steps
}

// The ways in which a lock does not work at all.
const (
	cannotAcquire  = "no process can acquire the lock, although it is free"
	doesNotRelease = "Unlock does not release the lock"
)

// whyUnusable returns why the lock does not even work without a race, in which it would keep most promises; "": it works.
func whyUnusable(subject locks.Subject, connect func() redis.UniversalClient) string {
	for process, problem := range []string{cannotAcquire, doesNotRelease} {
		lock := subject.As(process).New(connect(), nameOfSample)
		switch acquired, err := lock.TryLock(context.Background(), world.TTL); {
		case !acquired && err != nil:
			return problem + ": " + err.Error()
		case !acquired:
			return problem
		}
		_ = lock.Unlock(context.Background())
	}
	return ""
}

func (s *session) whyRealTime() string {
	if s.RealTime != "" {
		return s.RealTime + ", so its races run in real time"
	}
	return "a program waits or reports a loss in real time"
}

func notJudged(race races.Race, reason string) step {
	return step{Finding{Step: race.Name + InRealTime, Race: race.Name, OnServer: true}, func(f Finding) Finding {
		return f.with(verdict.Report{Verdict: verdict.NotJudged, Reason: reason})
	}}
}

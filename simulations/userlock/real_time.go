package userlock

import (
	"fmt"
	"os"
	"slices"
	"time"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/races"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/realredis"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/verdict"
)

// A program in another language has its own clock, which the simulation cannot control. So what depends on that clock is
// judged in real time.

// InRealTime ends the name of a race of a program that runs in real time.
const InRealTime = " in real time"

// leaseOfTest is long enough for locks that round their leases to seconds.
const leaseOfTest = time.Second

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
	unfit := s.whyNotInRealTime()
	all := os.Getenv("REDIS_URL") != "" && !s.Offline
	if all {
		server, _ = realredis.FromEnvironment() // the caller has checked it
	}
	for _, race := range races.All() {
		lacksMethod := race.Waits && !slices.Contains(s.results.Methods, "Lock") || race.Renews && !s.traits.Notifies
		if race.OwnServers || race.OneProcess || lacksMethod || race.Watchdog && s.traits.Renews == nil || !all && !s.needsRealTime(race) {
			continue
		}
		if server == nil && unfit == "" {
			server = realredis.StartIfInstalled(s.t)
		}
		switch {
		case unfit != "":
			steps = append(steps, notJudged(race, unfit))
		case server == nil:
			steps = append(steps, notJudged(race, s.whyRealTime()+", and there is no server for that: install redis-server, or set REDIS_URL"))
		default:
			steps = append(steps, s.serverStep(*server, race, s.onServer()))
		}
	}
	return steps
}

// whyNotInRealTime returns why no race can run in real time; "": they can. A lock that does not work at all would keep most
// promises, and races with a long lease would take too long.
func (s *session) whyNotInRealTime() string {
	lease, longest := s.subject.LeaseOf(leaseOfTest), 30*time.Second
	if s.RealTime != "" || s.traits.Renews != nil || s.Program == "" { // most races
		longest = 10 * time.Second
	}
	switch {
	case lease > longest:
		reason := fmt.Sprintf("a lease of %s is too long for races in real time; set it to the TTL of the call, or to %s at most",
			trace.Seconds(lease), longest)
		if _, _, isJava := commands.CutJava(s.Program); isJava {
			reason += " (for the watchdog of Redisson, with Config.setLockWatchdogTimeout)"
		}
		return reason
	case s.Program != "":
		return s.whyUnfit()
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

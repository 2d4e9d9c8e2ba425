package simulations_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/beyond"
	"redislocklab/simulations/embedded"
	"redislocklab/simulations/internal/course"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// On the simulated clock, two events can happen at the same instant, such as the end of a pause and that of a lease. In
// real time they never do, so no verdict may depend on their order. Subject.Lease stretches all times of a race, but not
// the TTL that the lock gets.
func TestNoVerdictRestsOnATie(t *testing.T) {
	testlevel.Normal(t)
	for _, shift := range []time.Duration{-time.Millisecond, time.Millisecond} {
		for _, subject := range beyond.Columns() {
			subject.Lease = func(ttl time.Duration) time.Duration { return ttl + shift }
			for _, race := range beyond.Rows() {
				if race.Name == "fence-lost" && subject.Name != "fenced" {
					continue // it is about fencing tokens
				}
				t.Run(fmt.Sprint(race.Name, "/", subject.Name, "/", shift), func(t *testing.T) {
					report := verdict.RunRace(race, func(run func(*world.World)) { // Play would notice the wrong Lease
						require.Nil(t, embedded.Run(t, subject, 3, []judge.Invariant{race.About}, run))
					})
					lock, _, _ := strings.Cut(subject.Name, "_")
					report.Require(t, course.Races[race.Name].Verdict(lock), race.About)
				})
			}
		}
	}
}

package races_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/locks"
)

func withCleanup(subject locks.Subject, timeout time.Duration, looksFirst bool) locks.Subject {
	return locks.Subject{New: func(client redis.UniversalClient, name string) locks.Locker {
		l := subject.New(client, name).(*impatient)
		l.timeout, l.looksFirst = timeout, looksFirst
		return l
	}}
}

func TestCleanupWithATimeoutMustSpareTheSecondCall(t *testing.T) {
	for _, race := range []races.Race{races.WaitAgain, races.TryAgain} {
		for _, design := range []string{"releases at once", "releases after the reply", "waits for its last reply", "hesitates"} {
			for _, timeout := range []time.Duration{300 * time.Millisecond, time.Second, 2 * time.Second} {
				t.Run(fmt.Sprint(race.Name, "/", design, "/", timeout), func(t *testing.T) {
					for _, looksFirst := range []bool{false, true} {
						playAgain(t, race, withCleanup(impatientWith(design, false), timeout, looksFirst), verdict.Broken)
						playAgain(t, race, withCleanup(impatientWith(design, true), timeout, looksFirst), verdict.Holds)
					}
				})
			}
		}
	}
}

// The comment of package userlock states this limit.
func TestVeryShortTimeoutHidesOnlyACleanupWithSeveralCommands(t *testing.T) {
	const timeout = 50 * time.Millisecond
	for _, race := range []races.Race{races.WaitAgain, races.TryAgain} {
		playAgain(t, race, withCleanup(impatientWith("releases at once", false), timeout, false), verdict.Broken)
		playAgain(t, race, withCleanup(impatientWith("releases at once", false), timeout, true), verdict.Holds)
	}
	playAgain(t, races.WaitAgain, withCleanup(impatientWith("releases after the reply", false), timeout, true), verdict.Broken)
}

package appcheck

import (
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/sim"
)

// driver leaves every command and every call of Step to the schedule.
type driver struct{ recorder *recorder }

func (driver) AutoResume(s *sim.Step) bool            { return !s.Schedulable || s.Cancelled }
func (driver) ReplyTimeout(redis.Cmder) time.Duration { return 0 }
func (driver) Waits(*sim.Process) bool                { return false }

// A process that gets the same reply to the same command again and again waits for another one without a sleep.
const (
	maxRepetitions = 10
	spinDelay      = 100 * time.Millisecond
)

func (d driver) ReplyDelay(p *sim.Process, _ time.Duration) time.Duration {
	if d.recorder.repetitions(p.Name) > maxRepetitions {
		return spinDelay
	}
	return 0
}

// clock is the clock of the bubble.
type clock struct{}

func (clock) Scaled(d time.Duration) time.Duration     { return d }
func (clock) After(now, d time.Duration) time.Duration { return now + d }
func (clock) Slack() time.Duration                     { return 0 }
func (clock) Rest() time.Duration                      { return time.Minute }
func (clock) Still(func() sim.Activity)                { synctest.Wait() }
func (clock) Touch()                                   {}

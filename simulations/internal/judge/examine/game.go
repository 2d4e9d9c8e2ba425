package examine

import (
	"cmp"
	"os"
	"strconv"
	"time"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/judge/intercept"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/locks"
)

// playGame runs in the child process.
func (s *session) playGame() game.End {
	out := os.Stdout
	os.Stdout = os.Stderr // what the lock prints must not reach the terminal
	go func() {           // a player may think for a long time
		for range time.Tick(time.Second) {
			intercept.Heart.Add(1)
		}
	}()
	s.examine()
	if s.RealTime != "" {
		childreport.End(childreport.Ending{Kind: childreport.Refused, Reason: s.whyNoSchedules()})
	}
	commands.CallWith(cmp.Or(os.Getenv(commands.CallerVariable), "make"))
	s.Bounds.OrphanExcuse = s.orphanExcuse(s.subject)
	g := game.Game{
		T: s.t, Levels: []locks.Subject{s.subject}, Bounds: s.Bounds,
		In: os.Stdin, Out: out, Terminal: s.Play == "terminal",
		DescribeReplay: func(_ locks.Subject, schedule string, promises []oracle.Invariant) string {
			actors := ""
			if n := s.Bounds.Actors; n != 0 && n != explorer.ActorsIn(schedule) {
				actors = strconv.Itoa(n)
			}
			return commands.Fold(80, i18n.Text("Again:    "), commands.Make("replay-lock", s.Argument(), schedule, commands.List(promises), actors)) + "\n"
		},
	}
	return g.Play()
}

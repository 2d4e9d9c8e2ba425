package explorer

import (
	"time"

	"redislocklab/simulations/verdict"
)

const reportEvery = time.Second / 5

// progress is what the caller of a running exploration knows.
type progress struct {
	goOn       func(soFar verdict.Report) bool // nil: the caller is not interested
	reported   time.Time
	schedules  int // counted some time ago
	countAfter time.Time
}

// goOn reports the progress now and then, and returns false if the caller stops the exploration.
func (e *explorer) goOn() bool {
	p := &e.progress
	if p.goOn == nil || time.Since(p.reported) <= reportEvery && !e.findAll {
		return true
	}
	p.reported = time.Now()
	return p.goOn(e.soFar())
}

// soFar does not always count the schedules, because that takes long in a large graph.
func (e *explorer) soFar() verdict.Report {
	p := &e.progress
	if began := time.Now(); e.findAll || began.After(p.countAfter) {
		p.schedules = e.graph.CountSchedules()
		p.countAfter = time.Now().Add(20 * time.Since(began))
	}
	return verdict.Report{Verdict: verdict.Stopped, Schedules: p.schedules, States: e.graph.States(), Runs: e.runs, Commands: e.commands}
}

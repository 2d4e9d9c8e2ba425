package shopcheck

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

// Job is the function of exercise 16.
type Job = func(ctx context.Context, client *redis.Client, reports shop.Reports, period string) error

const (
	slowReport     = 90 * time.Second // the task states these limits
	reportDeadline = 5 * time.Minute
)

// scheduledJob is exercise 16: each instance of a service calls the job once a minute.
func scheduledJob() *Application {
	const oneMoreCall = time.Minute + 10*time.Second
	three := []time.Duration{0, 2 * time.Second, 5 * time.Second}
	two := three[:2] // where a third instance would only multiply the runs
	usual := instances{lags: two, work: time.Second, watch: oneMoreCall}

	together := timed(2*reportDeadline, 0)
	together.Preemptions = 2
	return &Application{
		Function: "RunJob", Parameters: "context.Context, *redis.Client, shop.Reports, string", Accepts: hasType[Job],
		Untried:  i18n.Mark("Not tried: a pause, a Redis failover, a second fault, a fault during a slow report, an outage of MarkDone, and an outage of more than a minute."),
		Decisive: changesReport,
		Situations: []Situation{{
			Name: "clocks", Title: i18n.Mark("3 instances whose clocks differ"),
			Run: instances{lags: three, work: time.Second}.run, Bounds: timed(2*reportDeadline, 0),
		}, {
			Name: "together", Title: i18n.Mark("2 instances at the same instant"),
			Run: instances{lags: []time.Duration{0, 0}}.run, Bounds: together,
		}, {
			Name: "slow", Title: i18n.Mark("a report that takes 90s"),
			Run: instances{lags: three, work: slowReport, watch: oneMoreCall}.run, Bounds: timed(2*reportDeadline, 0),
		}, {
			Name: "crash", Title: i18n.Mark("1 of 2 instances crashes"),
			Run: usual.run, Bounds: timed(2*reportDeadline, faults.KindCrash),
		}, {
			Name: "failed-call", Title: i18n.Mark("Send or MarkDone returns an error"),
			Run: usual.run, Bounds: timed(2*reportDeadline, faults.KindFailedCall),
		}, {
			Name: "redis-error", Title: i18n.Mark("a Redis request or reply is lost"),
			Run: usual.run, Bounds: timed(2*reportDeadline, faults.KindLostRequest|faults.KindLostReply),
		}, {
			Name: "send-outage", Title: i18n.Mark("Send fails for a minute"),
			Run: instances{lags: two, work: time.Second, watch: oneMoreCall, sendDown: callOutage}.run, Bounds: timed(2*reportDeadline, 0),
		}, {
			Name: "read-outage", Title: i18n.Mark("IsDone fails for a minute"),
			Run: instances{lags: two, work: time.Second, watch: oneMoreCall, isDoneDown: callOutage}.run, Bounds: timed(2*reportDeadline, 0),
		}, {
			Name: "next-hour", Title: i18n.Mark("the next hour begins"),
			Run: instances{lags: two, work: time.Second, firstMinute: 59}.run, Bounds: timed(2*reportDeadline, 0),
		}, {
			// A lock that is never released harms only the next report. The first one still has its five minutes.
			Name: "hour-fault", Title: i18n.Mark("a failure, and then the next hour"),
			rules:  rules{unserved: i18n.Mark("A call or a command to Redis can fail. Send the report of each period within five minutes anyway.")},
			Run:    instances{lags: three[:1], work: time.Second, firstMinute: 55}.run,
			Bounds: timed(3*reportDeadline, faults.KindFailedCall|faults.KindLostRequest|faults.KindLostReply),
		}, {
			Name: "whole-hour", Title: i18n.Mark("calls until the end of the hour"),
			Run: instances{lags: two, work: time.Second, watch: 59*time.Minute + 30*time.Second}.run, Bounds: timed(time.Hour+reportDeadline, 0),
		}},
	}
}

// instances describes the processes of one situation.
type instances struct {
	lags        []time.Duration // by how much the clock of each is behind
	firstMinute int             // after 9:00, when the run begins; if it is not 0, the run includes the next hour
	work        time.Duration   // of one report
	watch       time.Duration   // for how long the calls continue after the last report was sent

	sendDown, isDoneDown time.Duration // for how long each call fails
}

// periodAt returns the period of a minute of the run.
func (s instances) periodAt(minute int) string {
	return time.Date(2026, time.March, 1, 9, s.firstMinute+minute, 0, 0, time.UTC).Format("2006-01-02T15")
}

// dueReport is a report that a run must send.
type dueReport struct {
	period   string
	deadline time.Time
}

func (s instances) dueReports(begin time.Time) []dueReport {
	due := []dueReport{{s.periodAt(0), begin.Add(reportDeadline)}}
	if s.firstMinute > 0 {
		next := 60 - s.firstMinute
		due = append(due, dueReport{s.periodAt(next), begin.Add(time.Duration(next)*time.Minute + reportDeadline)})
	}
	return due
}

func (s instances) run(run *appcheck.Run, start func(process int) any) damage {
	begin := time.Now()
	reports := &reportsModel{
		work: s.work, byPeriod: map[string]reportState{},
		sendDownUntil: begin.Add(s.sendDown), isDoneDownUntil: begin.Add(s.isDoneDown),
	}
	due := s.dueReports(begin)
	isOpen := func(r dueReport) bool { return s.isOpen(r, reports.state(r.period)) }
	for i, lag := range s.lags {
		job, zero := start(i).(Job), begin.Add(lag)
		run.Process(func(ctx context.Context, client *redis.Client) {
			// An instance skips the minutes in which its job is still running.
			for minute := 0; ; minute = int(time.Since(zero)/time.Minute) + 1 {
				time.Sleep(time.Until(zero.Add(time.Duration(minute) * time.Minute)))
				if minute > 0 && !slices.ContainsFunc(due, isOpen) {
					return
				}
				_ = job(ctx, client, reports, s.periodAt(minute)) // a scheduler only logs the error
			}
		})
	}
	run.Wait()
	for _, r := range due {
		if d := r.damage(reports.state(r.period), run.Disturbances()); d.kind != noDamage {
			return d
		}
	}
	return damage{}
}

// isOpen reports whether more calls can change the verdict on a report. Without it, every run would last an hour.
func (s instances) isOpen(r dueReport, state reportState) bool {
	const tooMany = 3 // starts, even with a fault
	if state.firstSent.IsZero() {
		return time.Now().Before(r.deadline)
	}
	return state.starts < tooMany+state.failures && time.Since(state.firstSent) < s.watch
}

// damage says what is wrong with a report. Each fault excuses one more start, because no job can know
// whether an interrupted report was sent.
func (r dueReport) damage(state reportState, faults int) damage {
	faults += state.failures
	switch {
	case state.starts > 1 && faults == 0 && state.stoppedAfter > 0:
		return damage{duplicate, i18n.Sprintf("report %s was started %d times because Send's context allowed it only %s, but a report can take up to 90 seconds",
			r.period, state.starts, trace.Seconds(state.stoppedAfter))}
	case state.starts > 1 && faults == 0:
		return damage{duplicate, i18n.Sprintf("report %s was started %d times, although nothing failed", r.period, state.starts)}
	case state.starts > 1+faults:
		return damage{duplicate, i18n.Sprintf("report %s was started %d times, but each fault allows only one extra start", r.period, state.starts)}
	case state.firstSent.IsZero() || state.firstSent.After(r.deadline):
		return damage{unserved, i18n.Sprintf("report %s was not sent within 5 minutes", r.period)}
	}
	return damage{}
}

// reportsModel is the shop.Reports that all instances share.
type reportsModel struct {
	work time.Duration // of one report

	sendDownUntil, isDoneDownUntil time.Time // until then, each call fails without effect

	mu       sync.Mutex // not held during a step
	byPeriod map[string]reportState
}

// reportState is what has happened to the report of one period.
type reportState struct {
	starts    int
	failures  int       // calls that have failed in an outage
	firstSent time.Time // zero: not sent
	done      bool      // the database has its record

	stoppedAfter time.Duration // how long the last Send that its context stopped had worked; 0: there was none
}

func (r *reportsModel) state(period string) reportState {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.byPeriod[period]
}

func (r *reportsModel) update(period string, change func(*reportState)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	state := r.byPeriod[period]
	change(&state)
	r.byPeriod[period] = state
}

// fail is a call during an outage.
func (r *reportsModel) fail(ctx context.Context, period, description string) error {
	r.update(period, func(s *reportState) { s.failures++ })
	return unanswered(ctx, description)
}

// changesReport reports whether an event is the start, the sending or the record of a report: only these have no result.
func changesReport(e trace.Event) bool { return e.Kind == trace.Stepped && e.Command.Reply.Text == "" }

func (r *reportsModel) Send(ctx context.Context, period string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	appcheck.Step(ctx, i18n.Sprintf("start the report %s", period))
	r.update(period, func(s *reportState) { s.starts++ })
	if r.work > 0 {
		began := time.Now()
		select {
		case <-time.After(r.work):
		case <-ctx.Done():
			r.update(period, func(s *reportState) { s.stoppedAfter = time.Since(began) })
			appcheck.Note(ctx, i18n.Sprintf("Send stops: %v", ctx.Err()))
			return ctx.Err()
		}
	}
	description := i18n.Text("send the report")
	if time.Now().Before(r.sendDownUntil) {
		return r.fail(ctx, period, description)
	}
	return appcheck.Call(ctx, description, func() error {
		r.update(period, func(s *reportState) {
			if s.firstSent.IsZero() {
				s.firstSent = time.Now()
			}
		})
		return nil
	}, nil)
}

func (r *reportsModel) IsDone(ctx context.Context, period string) (bool, error) {
	if err := ctx.Err(); err != nil {
		return false, err
	}
	description := i18n.Sprintf("is %s done?", period)
	if time.Now().Before(r.isDoneDownUntil) {
		return false, r.fail(ctx, period, description)
	}
	appcheck.Step(ctx, description)
	done := r.state(period).done
	appcheck.StepResult(ctx, strconv.FormatBool(done))
	return done, nil
}

func (r *reportsModel) MarkDone(ctx context.Context, period string) error {
	return appcheck.Call(ctx, i18n.Sprintf("mark %s as done", period), func() error {
		r.update(period, func(s *reportState) { s.done = true })
		return nil
	}, nil)
}

package shopcheck

import (
	"context"
	"strconv"
	"sync"
	"time"

	"redislocklab/simulations/internal/appcheck"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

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
		select {
		case <-time.After(r.work):
		case <-ctx.Done():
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

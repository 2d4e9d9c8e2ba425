package races_test

import (
	"testing"

	"redislocklab/simulations/internal/simulator/verdict"
)

func TestWatchdogThatCountsFromTheSendHolds(t *testing.T) {
	for _, plain := range timings() {
		impatient, loading, reading := plain, plain, plain
		impatient.patience, loading.loadsScript, reading.readsFirst = 5, true, true
		for _, d := range []timing{plain, impatient, loading, reading} {
			d.require(t, verdicts{"slow-renewal": verdict.Holds, "slow-acquisition": verdict.Holds})
		}
	}
}

// The condition is the limit that package userlock documents. It includes every watchdog that follows our advice about the
// margin and the period.
func TestWatchdogThatCountsFromARenewalsReply(t *testing.T) {
	for _, d := range timings() {
		d.laterFromReply = true
		caught := d.margin <= 100/6 && d.period+d.margin <= 200/3
		for _, d.loadsScript = range []bool{false, true} {
			d.require(t, verdicts{"slow-renewal": brokenIf(caught), "renewal-hangs": verdict.Holds})
		}
	}
}

func TestOtherLimitsOfSlowRenewal(t *testing.T) {
	for _, d := range []timing{{patience: 33}, {readsFirst: true}} {
		d.laterFromReply, d.period, d.margin = true, 33, 10
		d.require(t, verdicts{"slow-renewal": verdict.Holds})
	}
}

package conclusion

import (
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
)

// RemarkOfReplay returns the Remark that the judge prints for the run that was replayed; "" if the run breaks nothing.
// If the judge excuses a lost reply in that run, it says so instead.
func (c Conclusion) RemarkOfReplay() string {
	f := c.Last()
	switch {
	case f.Verdict != verdict.Broken:
		return ""
	case c.ExcusesLostReply(f):
		return i18n.Text("This delay after a lost reply doesn't count against your lock, unless you set PROMISES=no-orphan.")
	case f.RuleName != "":
		f = asViolation(f)
	case f.Race == "" && !f.Sequences: // A schedule comes from an exploration, in which a lock with a watchdog is unlocked once.
		f.Bounds = &explorer.Bounds{UnlockOnce: c.Renews != nil}
	}
	return Remark(f)
}

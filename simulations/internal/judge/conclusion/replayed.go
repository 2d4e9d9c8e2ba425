package conclusion

import (
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/simulator/verdict"
)

// RemarkOfReplay returns the Remark that the judge prints for the run that was replayed; "" if the run breaks nothing.
func (c Conclusion) RemarkOfReplay() string {
	f := c.Last()
	switch {
	case f.Verdict != verdict.Broken:
		return ""
	case f.RuleName != "":
		f = asViolation(f)
	case f.Race == "" && !f.Sequences: // A schedule comes from an exploration, in which a lock with a watchdog is unlocked once.
		f.Bounds = &explorer.Bounds{UnlockOnce: c.Renews != nil}
	}
	return Remark(f)
}

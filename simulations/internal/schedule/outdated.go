package schedule

import "redislocklab/simulations/internal/i18n"

// MayBeOutdated is the sentence for a schedule that does not fit its lock. A schedule does not say which version of the
// lock it belongs to, so a replay cannot tell an old one from a mistyped one.
func MayBeOutdated() string {
	return i18n.Text("If you saved this schedule earlier, the lock may have changed since.")
}

// EndsEarly is the text for a schedule after which the run could continue.
func EndsEarly() string {
	return i18n.Text("The schedule ends before the run does.") + "\n" + MayBeOutdated()
}

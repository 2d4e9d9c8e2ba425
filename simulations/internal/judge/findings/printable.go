package findings

import (
	"reflect"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/printable"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// The longest texts in a result, in characters.
const (
	LongestMessage = 2000
	LongestStory   = 20_000 // a timeline, or what the lock has printed
)

// Printable returns the result with all texts shortened, and with their control characters as text, because any of them
// may quote the lock. All results pass through it, so no output format has to do that. It also renders the findings.
func (j Judged) Printable() Judged {
	makePrintable(reflect.ValueOf(&j).Elem(), LongestMessage)
	for i := range j.Findings {
		f := &j.Findings[i]
		if f.Rule != "" { // the message is no timeline
			f.Message = printable.Text(f.Message, LongestMessage)
		}
		f.render()
	}
	return j
}

// makePrintable changes all strings in a value, except those in maps.
func makePrintable(v reflect.Value, limit int) {
	switch v.Kind() {
	case reflect.String:
		if v.CanSet() {
			v.SetString(printable.Text(v.String(), limit))
		}
	case reflect.Pointer:
		makePrintable(v.Elem(), limit)
	case reflect.Slice:
		for i := range v.Len() {
			makePrintable(v.Index(i), limit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			switch v.Type().Field(i).Name {
			case "Schedule": // it is the lab's own, and useless unless it is complete
			case "Ended": // its readers shorten its texts
			case "Message", "Transcript", "Printed":
				makePrintable(v.Field(i), LongestStory)
			default:
				makePrintable(v.Field(i), limit)
			}
		}
	}
}

// render fills the fields that are not in JSON. Only the parent process calls it.
func (f *Finding) render() {
	f.Story = f.Message + f.introduceSlowNetwork()
	if f.RuleName != "" {
		f.Story = f.Transcript + f.Story
	}
	if f.Run != nil {
		f.Story += f.Run.String()
	}
}

// introduceSlowNetwork returns the text above the timeline of a race with slow replies, because a slow network has no events
// of its own. It returns "" for other runs, and if the race has ended before the slow network could matter.
func (f Finding) introduceSlowNetwork() string {
	if !f.HasSlowReplies() || !f.HasEvent(trace.CutOff) && !f.HasEvent(trace.LeaseEnded) {
		return ""
	}
	var text string
	if f.Race == races.SlowAcquisition.Name {
		text = i18n.Text("A's network is slow: each request and each reply takes about a sixth of a lease. " +
			"The timeline shows the acquisition when Redis executes it and starts the lease. A starts working only when the reply arrives.")
	} else {
		text = i18n.Text("After A has held the lock for three quarters of a lease, each request and each reply takes about a sixth of a lease. " +
			"The timeline shows a renewal when Redis executes it, and the reply arrives later.")
	}
	text = i18n.Sprintf("%s If a renewal is already on its way when A is cut off, it still succeeds.", text)
	const indent = 12 // go test adds this much to the output of TestLock's subtests
	return drawing.Fill(markdown.Width-indent, text) + "\n"
}

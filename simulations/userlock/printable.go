package userlock

import (
	"reflect"

	"redislocklab/simulations/internal/printable"
)

// The longest texts in a result, in characters.
const (
	longestMessage = 2000
	longestStory   = 20_000 // a timeline, or what the lock has printed
)

// printable returns the result with all texts shortened, and with their control characters as text, because any of them
// may quote the lock. All results pass through it, so no output format has to do that. It also renders the findings.
func (j Judged) printable() Judged {
	makePrintable(reflect.ValueOf(&j).Elem(), longestMessage)
	for i := range j.Findings {
		f := &j.Findings[i]
		if f.Rule != "" { // the message is no timeline
			f.Message = printable.Text(f.Message, longestMessage)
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
			case "Message", "Transcript", "Printed":
				makePrintable(v.Field(i), longestStory)
			default:
				makePrintable(v.Field(i), limit)
			}
		}
	}
}

package lab

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/judge"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/userlock"
)

// These are parts of jsonResult, so their names must stay.
type (
	// jsonViolation shows how a promise breaks.
	jsonViolation struct {
		Promise     judge.Invariant      `json:"promise"`
		Text        string               `json:"text"`
		Consequence userlock.Consequence `json:"consequence"`
		Solution    string               `json:"solution,omitempty"`
		Race        string               `json:"race,omitempty"`
		Rule        string               `json:"rule,omitempty"`
		Schedule    string               `json:"schedule,omitempty"`
		Replay      string               `json:"replay,omitempty"`
		Timeline    string               `json:"timeline,omitempty"`
		Events      []jsonEvent          `json:"events"`
	}

	jsonEvent struct {
		Seconds float64 `json:"seconds"`
		Process string  `json:"process,omitempty"`
		Action  string  `json:"action"`
		Result  string  `json:"result,omitempty"`
		Owner   string  `json:"owner,omitempty"`

		Repeated int                `json:"repeated,omitempty"`
		Group    jsonGroup          `json:"repeated_group,omitzero"`
		Conflict trace.ConflictKind `json:"conflict,omitempty"`
	}

	jsonGroup struct {
		Events int `json:"events"`
		Times  int `json:"times"`
	}
)

func violationAsJSON(lock userlock.Lock, c userlock.Conclusion, f userlock.Finding) jsonViolation {
	v := jsonViolation{
		Promise: f.Invariant, Text: f.Sentence(), Consequence: f.Consequence(), Solution: c.Solution(f),
		Race: f.Race, Rule: f.RuleName, Replay: replayLockCommand(lock, c, f),
	}
	if f.Race == "" {
		v.Schedule = f.Replay()
	}
	switch {
	case f.Run != nil && len(f.Run.Trace) > 0:
		v.Timeline, v.Events = drawing.RawLanes(f.Run.Trace), eventsOfTrace(f.Run.Trace)
	case f.Transcript != "":
		v.Timeline, v.Events = f.Transcript, eventsOfTranscript(f.Transcript)
	default: // the events have ended with the process, and only the place of its end is known
		v.Timeline, v.Events = f.Story, []jsonEvent{}
	}
	return v
}

// withoutProcess describes the events that a timeline has beside its lanes.
var withoutProcess = map[trace.Kind]string{trace.LeaseEnded: "lease ends", trace.StillFree: "lock is still free"}

func eventsOfTrace(run trace.Trace) []jsonEvent {
	events := []jsonEvent{}
	for _, step := range drawing.RawSteps(run) {
		events = append(events, jsonEvent{
			Seconds: step.At.Seconds(), Process: step.Actor, Action: cmp.Or(step.Action, withoutProcess[step.Kind]),
			Result: step.Result, Owner: step.Owner,
			Repeated: step.Repeated, Group: jsonGroup{step.Group.Steps, step.Group.Times}, Conflict: step.Conflict.Kind,
		})
	}
	return events
}

// transcriptLine matches the time, the process and the text in a line of contract.Failure.Transcript.
var transcriptLine = regexp.MustCompile(`(?m)^ *([\d.]+)s (\S*) +(.*)$`)

// eventsOfTranscript returns the commands of a rule with their replies, and its calls with their results.
func eventsOfTranscript(transcript string) []jsonEvent {
	events := []jsonEvent{}
	for _, line := range transcriptLine.FindAllStringSubmatch(transcript, -1) {
		event := jsonEvent{Process: line[2]}
		event.Seconds, _ = strconv.ParseFloat(line[1], 64) // the pattern has checked it
		event.Action, event.Result, _ = strings.Cut(line[3], " -> ")
		if method, result, isCall := strings.Cut(line[3], "() = "); isCall {
			event.Action, event.Result = method+"()", result
		}
		events = append(events, event)
	}
	return events
}

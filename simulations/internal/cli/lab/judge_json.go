package lab

import (
	"cmp"
	"encoding/json"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/ui/drawing"
)

// jsonResult is what make judge FORMAT=json prints, even if the lock does not compile or cannot be judged. Its texts are
// always English, and the exit status is the same as without JSON. Lists are always present, and other fields only if
// they apply. Programs read the fields, so their names and meanings must stay; new ones may be added.
//
//	lock             the value of LOCK
//	verdict          "holds", "BROKEN" or "not judged"
//	reason           why the lock is not judged
//	compiler_errors  the output of the compiler, if the lock does not compile
//	crash            how the lock ended its process, if it did
//	incomplete       true if the judge skipped steps because the lock ended its process
//	methods          the methods that the judge found
//	ignored_methods  the methods that it did not call
//	key              the Redis key of the lock with the name "order"
//	lease            how the lease differs from the TTL
//	watchdog         true if the lock sends commands by itself
//	consequence      that of the worst violation
//	tested           the sentences of the text result that say what was tested
//	not_tested       those that say what was not
//	assumptions      those that say what the simulation assumes
//	advice           those that give advice, or the next step if the lock is not judged
//	kept             the promises that the lock keeps, apart from what not_tested names
//	broken           the promises that it breaks, the most serious first
//	violations       a run for each broken promise
//	races            the result of each race
//	explorations     the result of each attempt to try every interleaving
//	sequences        the result of the sequences of calls
//	rules            the result of each general rule and convention
//
// A violation has these fields:
//
//	promise      the broken promise
//	text         what happened
//	consequence  "two holders", "unprotected", "blocked", "fails", "gives up" or "delay"; package userlock explains them
//	solution     the stage that prevents it, or "fenced"
//	race         the race in which it happened
//	schedule     otherwise its schedule, which begins with "Seq:" for a sequence of calls, and "rule:" for a rule
//	rule         the name of the rule that has shown the violation
//	replay       the command that repeats the run
//	timeline     the run as text, with the raw replies
//	events       the run as a list; empty if the lock has ended its process, and the timeline then says how
//
// An event has these fields:
//
//	seconds         the time since the start of the run
//	process         the process that caused the event; none if a lease ends, or if a group has several processes
//	action          what happened
//	result          the reply to a command
//	owner           the owner of the lock after the event
//	conflict        how the event breaks the promise, such as "key deleted"; see trace.ConflictKind
//	repeated        how many more times the event before this one happened
//	repeated_group  a group of events just before this one that happened again, in the same order:
//	  events        how many events the group has
//	  times         how many more times it happened
//
// An entry of races, explorations, sequences or rules has those of these fields that apply:
//
//	verdict         as above, or "stopped" (there were too many schedules or sequences to try all), "ended" (the
//	                lock ended its process) or "not applicable" (the lock lacks what the race or the rule needs)
//	reason          why the entry is not judged, or not applicable
//	promise         the broken promise, if the verdict is "BROKEN"
//	text            what happened then; for a rule, what the rule says
//	race            the name of the race
//	not_promised    true if the lock does not make the promise that the race broke, or if PROMISES omits it
//	real_server     true if the race ran in real time, on the server of REDIS_URL or on one that the judge started
//	bounds          the bounds of an exploration:
//	  processes     the number of processes
//	  expiries      the number of expiries
//	  faults        the number of faults
//	promises        the promises that the exploration or the sequences checked
//	schedules       the number of schedules or sequences, unless it is too large to count
//	delays_excused  the promises that a delay has broken, and that were checked again for worse violations
//	length          the number of steps up to which the search of sequences was completed
//	rule            the name of the rule
//	failure         what the rule expected, and what happened
//	convention      true if the rule is a convention of this project
type jsonResult struct {
	Lock           string                 `json:"lock"`
	Verdict        verdict.Verdict        `json:"verdict"`
	Reason         string                 `json:"reason,omitempty"`
	CompilerErrors string                 `json:"compiler_errors,omitempty"`
	Crash          string                 `json:"crash,omitempty"`
	Incomplete     bool                   `json:"incomplete,omitempty"`
	Methods        []string               `json:"methods"`
	Key            string                 `json:"key,omitempty"`
	Ignored        []string               `json:"ignored_methods"`
	Lease          string                 `json:"lease,omitempty"`
	Watchdog       bool                   `json:"watchdog,omitempty"`
	Consequence    conclusion.Consequence `json:"consequence,omitempty"`
	Tested         []string               `json:"tested"`
	NotTested      []string               `json:"not_tested"`
	Assumptions    []string               `json:"assumptions"`
	Advice         []string               `json:"advice"`
	Kept           []oracle.Invariant     `json:"kept"`
	Broken         []oracle.Invariant     `json:"broken"`
	Violations     []jsonViolation        `json:"violations"`
	Races          []jsonStep             `json:"races"`
	Explorations   []jsonStep             `json:"explorations"`
	Sequences      []jsonStep             `json:"sequences"`
	Rules          []jsonStep             `json:"rules"`
}

// These are parts of jsonResult, so their names must stay.
type (
	// jsonStep is the result of a race, an exploration, the sequences of calls or a rule of the contract.
	jsonStep struct {
		Race       string             `json:"race,omitempty"`
		RealServer bool               `json:"real_server,omitempty"`
		Rule       string             `json:"rule,omitempty"`
		Convention bool               `json:"convention,omitempty"`
		Bounds     *jsonBounds        `json:"bounds,omitempty"`
		Promises   []oracle.Invariant `json:"promises,omitempty"`
		Excused    []oracle.Invariant `json:"delays_excused,omitempty"`
		Schedules  int                `json:"schedules,omitempty"`
		Length     int                `json:"length,omitempty"`

		Verdict verdict.Verdict  `json:"verdict"`
		Reason  string           `json:"reason,omitempty"`
		Promise oracle.Invariant `json:"promise,omitempty"`
		Text    string           `json:"text,omitempty"`
		Failure string           `json:"failure,omitempty"`

		NotPromised bool `json:"not_promised,omitempty"`
	}

	jsonBounds struct {
		Processes int `json:"processes"`
		Expiries  int `json:"expiries"`
		Faults    int `json:"faults"`
	}
)

// writeJSON writes the result of make judge as JSON.
func writeJSON(out io.Writer, lock userlock.Lock, c conclusion.Conclusion) error {
	result := jsonResult{
		Lock: c.Folder, Verdict: c.Verdict, Reason: c.Reason, CompilerErrors: c.Compiler, Crash: c.Crash, Incomplete: c.Incomplete,
		Methods: orEmpty(c.Methods), Key: c.Key, Kept: orEmpty(c.Kept), Broken: orEmpty(c.Broken),
		Ignored: orEmpty(c.Ignored), Lease: c.Lease, Watchdog: c.Renews != nil,
		Tested: orEmpty(c.Tested), NotTested: orEmpty(c.NotTested), Assumptions: orEmpty(c.Assumptions), Advice: orEmpty(c.Guidance),
		Violations: []jsonViolation{}, Races: jsonSteps(c.Races, c.ServerRaces), Explorations: jsonSteps(c.Explorations),
		Sequences: jsonSteps(c.Sequences), Rules: jsonSteps(c.Rules),
	}
	for i, f := range slices.Concat(c.Races, c.ServerRaces) {
		result.Races[i].NotPromised = !c.Counts(f)
	}
	for _, f := range c.Violations {
		result.Consequence = cmp.Or(result.Consequence, conclusion.ConsequenceOf(f))
		result.Violations = append(result.Violations, violationAsJSON(lock, c, f))
	}
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(result)
}

func jsonSteps(findings ...[]findings.Finding) []jsonStep {
	steps := []jsonStep{}
	for _, f := range slices.Concat(findings...) {
		step := jsonStep{
			Race: f.Race, RealServer: f.OnServer, Rule: f.RuleName, Convention: f.Convention, Promises: f.Checked, Schedules: f.Schedules, Length: f.Length,
			Verdict: f.Verdict, Reason: f.Reason, Promise: f.Invariant, Text: f.Sentence(), Failure: f.Failure(),
		}
		switch f.Verdict {
		case "":
			step.Verdict = "ended"
		case verdict.NotOffered:
			step.Verdict = "not applicable"
		}
		if f.Schedules == math.MaxInt { // the count has overflowed
			step.Schedules = 0
		}
		if f.Bounds != nil {
			step.Excused = f.Bounds.ExcuseDelays
			step.Bounds = &jsonBounds{f.Bounds.Actors, max(0, f.Bounds.Expiries), f.Bounds.Faults}
		}
		steps = append(steps, step)
	}
	return steps
}

// orEmpty returns a list that JSON writes as [], and not as null.
func orEmpty[T any](list []T) []T { return append([]T{}, list...) }

// These are parts of jsonResult, so their names must stay.
type (
	// jsonViolation shows how a promise breaks.
	jsonViolation struct {
		Promise     oracle.Invariant       `json:"promise"`
		Text        string                 `json:"text"`
		Consequence conclusion.Consequence `json:"consequence"`
		Solution    string                 `json:"solution,omitempty"`
		Race        string                 `json:"race,omitempty"`
		Rule        string                 `json:"rule,omitempty"`
		Schedule    string                 `json:"schedule,omitempty"`
		Replay      string                 `json:"replay,omitempty"`
		Timeline    string                 `json:"timeline,omitempty"`
		Events      []jsonEvent            `json:"events"`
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

func violationAsJSON(lock userlock.Lock, c conclusion.Conclusion, f findings.Finding) jsonViolation {
	v := jsonViolation{
		Promise: f.Invariant, Text: f.Sentence(), Consequence: conclusion.ConsequenceOf(f), Solution: c.Solution(f),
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

// transcriptCall matches the method and the result in the text of such a line: "TryLock(800ms) = true, nil".
var transcriptCall = regexp.MustCompile(`^(\w+)\(\S*\) = (.*)`)

// eventsOfTranscript returns the commands of a rule with their replies, and its calls with their results.
func eventsOfTranscript(transcript string) []jsonEvent {
	events := []jsonEvent{}
	for _, line := range transcriptLine.FindAllStringSubmatch(transcript, -1) {
		event := jsonEvent{Process: line[2]}
		event.Seconds, _ = strconv.ParseFloat(line[1], 64) // the pattern has checked it
		event.Action, event.Result, _ = strings.Cut(line[3], " -> ")
		if call := transcriptCall.FindStringSubmatch(line[3]); call != nil {
			event.Action, event.Result = call[1]+"()", call[2] // without the TTL, because programs may compare the action
		}
		events = append(events, event)
	}
	return events
}

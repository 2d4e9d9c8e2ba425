package lab

import (
	"cmp"
	"encoding/json"
	"io"
	"math"
	"slices"

	"redislocklab/simulations/judge"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// These types are what make judge FORMAT=json prints. Programs read the names, so they must stay; new ones may
// be added. simulations/docs/judge-json.md describes them.
type (
	jsonResult struct {
		Lock           string               `json:"lock"`
		Verdict        verdict.Verdict      `json:"verdict"`
		Reason         string               `json:"reason,omitempty"`
		CompilerErrors string               `json:"compiler_errors,omitempty"`
		Crash          string               `json:"crash,omitempty"`
		Incomplete     bool                 `json:"incomplete,omitempty"`
		Methods        []string             `json:"methods"`
		Key            string               `json:"key,omitempty"`
		Ignored        []string             `json:"ignored_methods"`
		Lease          string               `json:"lease,omitempty"`
		Watchdog       bool                 `json:"watchdog,omitempty"`
		Consequence    userlock.Consequence `json:"consequence,omitempty"`
		Tested         []string             `json:"tested"`
		NotTested      []string             `json:"not_tested"`
		Assumptions    []string             `json:"assumptions"`
		Advice         []string             `json:"advice"`
		Kept           []judge.Invariant    `json:"kept"`
		Broken         []judge.Invariant    `json:"broken"`
		Violations     []jsonViolation      `json:"violations"`
		Races          []jsonStep           `json:"races"`
		Explorations   []jsonStep           `json:"explorations"`
		Sequences      []jsonStep           `json:"sequences"`
		Rules          []jsonStep           `json:"rules"`
	}

	// jsonStep is the result of a race, an exploration, the sequences of calls or a rule of the contract.
	jsonStep struct {
		Race       string            `json:"race,omitempty"`
		RealServer bool              `json:"real_server,omitempty"`
		Rule       string            `json:"rule,omitempty"`
		Convention bool              `json:"convention,omitempty"`
		Bounds     *jsonBounds       `json:"bounds,omitempty"`
		Promises   []judge.Invariant `json:"promises,omitempty"`
		Excused    []judge.Invariant `json:"delays_excused,omitempty"`
		Schedules  int               `json:"schedules,omitempty"`
		Length     int               `json:"length,omitempty"`

		Verdict verdict.Verdict `json:"verdict"`
		Reason  string          `json:"reason,omitempty"`
		Promise judge.Invariant `json:"promise,omitempty"`
		Text    string          `json:"text,omitempty"`
		Failure string          `json:"failure,omitempty"`

		NotPromised bool `json:"not_promised,omitempty"`
	}

	jsonBounds struct {
		Processes int `json:"processes"`
		Expiries  int `json:"expiries"`
		Faults    int `json:"faults"`
	}
)

// writeJSON writes the result of make judge as JSON.
func writeJSON(out io.Writer, lock userlock.Lock, c userlock.Conclusion) error {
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
		result.Consequence = cmp.Or(result.Consequence, f.Consequence())
		result.Violations = append(result.Violations, violationAsJSON(lock, c, f))
	}
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(result)
}

func jsonSteps(findings ...[]userlock.Finding) []jsonStep {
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

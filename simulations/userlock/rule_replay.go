package userlock

import "strings"

// ruleSchedule returns the value of SCHEDULE that repeats the calls of a rule: "rule:two-names".
func ruleSchedule(name string) string {
	return "rule:" + strings.NewReplacer(": ", "-", ", ", "-", " ", "-").Replace(name)
}

// ruleReplayStep returns the step of the rule that the schedule of the request names.
func (s *session) ruleReplayStep() (step, bool) {
	for _, rule := range s.ruleSteps() {
		if ruleSchedule(rule.RuleName) == s.Schedule {
			return rule, true
		}
	}
	return step{}, false
}

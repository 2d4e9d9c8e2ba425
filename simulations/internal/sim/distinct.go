package sim

// PauseAtDistinctCommand pauses the whole process before one of its next commands, also between two calls. Only commands
// that differ in their name or their first argument are counted, and Runtime.FaultStep selects one of them. So a few runs
// try every command of a loop, however often it repeats. cancel withdraws the pause if it has not begun.
func (p *Process) PauseAtDistinctCommand() (cancel func()) {
	p.distinct = map[string]bool{}
	return func() { p.distinct = nil }
}

// isDistinctCommand counts a step, and reports whether the pause of PauseAtDistinctCommand begins before it.
func (p *Process) isDistinctCommand(s *Step) bool {
	if p.distinct == nil || !s.IsCommand {
		return false
	}
	p.distinct[s.Point+" "+s.FirstArg] = true
	if len(p.distinct) < p.rt.FaultStep {
		return false
	}
	p.distinct, p.rt.FaultInjected = nil, true
	return true
}

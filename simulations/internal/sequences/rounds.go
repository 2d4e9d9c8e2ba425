package sequences

import "slices"

// roundLength is the length of the sequences that are also tried one after the other.
const roundLength = 2

// tryRounds runs sequences in the same processes, so that each one finds the package variables as the earlier ones have
// left them. If that breaks a rule, it removes the rounds that are not needed.
func (s *search) tryRounds(rounds []sequence) {
	if s.subject.As == nil || s.bounds.OneObject || !s.conventions.names || len(rounds) == 0 { // there are no such variables
		return
	}
	before := s.worst.severity
	found := s.try(join(rounds))
	if found.severity >= before || found.final {
		return
	}
	for size := len(rounds) / 2; size > 0; size /= 2 {
		for i := 0; i < len(rounds); {
			fewer := slices.Concat(rounds[:i], rounds[min(i+size, len(rounds)):])
			if shorter := s.execute(join(fewer)); shorter.severity == found.severity {
				rounds, s.worst = fewer, shorter
			} else {
				i += size
			}
		}
	}
}

func join(rounds []sequence) (steps sequence) {
	for i, round := range rounds {
		if i > 0 {
			steps = append(steps, newRound)
		}
		steps = append(steps, round...)
	}
	return steps
}

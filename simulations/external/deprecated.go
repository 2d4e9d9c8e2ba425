package external

import "strings"

// MetLimit reports whether a reason in English comes from RefuseSimulation.
//
// Deprecated: the lab decides by the cause of a refusal, and not by its wording.
func MetLimit(reason string) bool { return strings.HasPrefix(reason, "the program uses ") }

// NeedsRealTime reports whether a reason in English says that a lock cannot be simulated, but may be judged in real time.
// It returns the reason without the output of the program.
//
// Deprecated: the lab decides by the cause of a refusal, and not by its wording.
func NeedsRealTime(reason string) (short string, found bool) {
	short, _, _ = strings.Cut(reason, ";")
	sends := strings.HasPrefix(short, "the program sends ") && !strings.HasSuffix(short, ", which the lab does not support")
	return short, sends || MetLimit(short)
}

package bubble

import (
	"fmt"
	"slices"
	"strings"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// Problem is the error that explains how a lock ended its bubble. Its texts are in the language of the output.
type Problem struct {
	Fault bool   // the lock is broken; false: it cannot be simulated, and may be correct
	Left  bool   // the lock left something behind, which a killed process may do
	Text  string // "the lock leaves a goroutine behind, started at lock.go:35"

	Cause    cause.Cause
	Sentence string // of a fault: "The lock leaves a goroutine behind, started at lock.go:35."

	Goroutines int // that the lock started and left behind

	// These say what has led to the problem, if the code that ran the bubble knows that.
	Calls string       // in whole lines
	Trace *trace.Trace // up to a panic; a pointer keeps Problem comparable
}

func (t *Problem) Error() string { return t.Text }

// mistake says what a lock has done wrong. The subject of the sentence is the first argument of its format.
type mistake struct {
	format string
	args   []any
}

func did(format string, args ...any) mistake { return mistake{format, args} }

func (d mistake) by(subject string) string {
	return fmt.Sprintf(d.format, append([]any{subject}, d.args...)...)
}

// String is the mistake in the middle of a sentence.
func (d mistake) String() string { return d.by(i18n.TextIn("subject", "the lock")) }

// fault returns the problem of a lock that is broken. It names each mistake once.
func fault(why cause.Cause, mistakes ...mistake) *Problem {
	var phrases []string
	for _, d := range mistakes {
		phrases = append(phrases, d.String())
	}
	phrases = sortedOnce(phrases)
	first := slices.MinFunc(mistakes, func(a, b mistake) int { return strings.Compare(a.String(), b.String()) })
	opening := first.by(i18n.TextIn("subject", "The lock"))
	sentence := join(append([]string{opening}, phrases[1:]...)) + i18n.TextIn("sentence", ".")
	return &Problem{Fault: true, Cause: why, Text: join(phrases), Sentence: sentence}
}

func sortedOnce(phrases []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(phrases)))
}

func join(phrases []string) string {
	return strings.Join(phrases, i18n.TextIn("between clauses", "; "))
}

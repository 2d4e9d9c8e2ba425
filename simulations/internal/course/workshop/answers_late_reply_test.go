package workshop

import (
	"testing"

	"redislocklab/simulations/internal/support/testlevel"
)

// countsFromReply returns an answer to exercise 5 whose lease counts from the reply if the condition holds. There, attempt is
// nil in a plain TryLock, and otherwise the number of Lock's earlier attempts.
func countsFromReply(name, condition string) answer {
	return answer{exercise: 5, name: name, solved: true, edits: []edit{
		{"error {\n\tfor {\n", "error {\n\tfor n := 0; ; n++ {\n"},
		{"l.TryLock(ctx, ttl)", "l.TryLock(context.WithValue(ctx, l, n), ttl)"},
		{"\tl.token = token\n", "if attempt := ctx.Value(l); " + condition + " {\nsent = time.Now()\n}\nl.token = token\n"},
	}}
}

func TestLeaseMustCountFromTheSend(t *testing.T) {
	testlevel.Long(t)
	withMargin := countsFromReply("with a margin of a tenth", "attempt != nil")
	withMargin.edits = append(withMargin.edits, edit{"/100*99", "/100*90"})
	all := []answer{
		countsFromReply("on a free lock", "attempt == 0"),
		countsFromReply("after a wait", "attempt != nil && attempt != 0"),
		withMargin,
	}
	for i := range all {
		all[i].breaks, all[i].rule = "the rest of the contract", "and not from its reply"
		all[i].story = "Context when the key has expired: expected it to be cancelled"
		all[i].transcript = "late reply: Redis ran it"
	}
	inTryLock := countsFromReply("in TryLock too", "true || attempt == nil")
	inTryLock.breaks, inTryLock.advice = "partition", "not when the reply arrived"
	checkAnswers(t, append(all, inTryLock, countsFromReply("never", "attempt == -1")))
}

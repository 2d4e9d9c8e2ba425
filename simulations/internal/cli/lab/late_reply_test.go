package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestLockThatCountsFromTheReplyFitsTheScreen(t *testing.T) {
	testlevel.Long(t)
	lab, e := newLab(t), workshop.Exercises()[4]
	files, err := e.Solution(lab.Root)
	require.NoError(t, err)
	countsFromReply := strings.NewReplacer(
		"l.TryLock(ctx, ttl)", "l.TryLock(context.WithValue(ctx, l, true), ttl)",
		"\tl.token = token\n", "if ctx.Value(l) != nil { sent = time.Now() }\nl.token = token\n")
	files[e.File()] = []byte(countsFromReply.Replace(string(files[e.File()])))
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		judged, err := e.Run(t.Context(), lab.Root, workshop.Request{Files: files})
		require.NoError(t, err)
		text := lab.exerciseResult(e, workshop.Request{}, judged, usualWayOn(e), false)
		requireFits(t, text, resultLines)
		require.Regexp(t, `(?s)(The lease counts from|租约要从).*(late reply|响应延迟)`, text)
		t.Log("\n" + text)
	})
}

package workshop

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cause"
	"redislocklab/simulations/trace"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

const sendOrRelease = "select { case ch <- nil: ; case <-ctx.Done(): release() }"

// codeWith puts declarations on line 3 of lock.go. SELECT stands for sendOrRelease.
func codeWith(declarations string) userlock.Files {
	const head = "package exercise\nimport \"context\"; var ctx context.Context\n"
	return userlock.Files{"lock.go": []byte(head + strings.ReplaceAll(declarations, "SELECT", sendOrRelease))}
}

func TestAdviceNeedsASelectWithABufferedSend(t *testing.T) {
	leftBehind := userlock.Finding{Cause: cause.LeftBehind}
	for _, code := range []string{
		"func f() { ch := make(chan error, 1); go func() { SELECT }() }",
		"func f() { var ch = make(chan context.Context, 2); SELECT }",
		"const n = 1; func f() { var ch chan error; ch = make(chan error, n); SELECT }",
		"func f() { go func(ch chan error) { SELECT }(make(chan error, 1)) }",
		"type T int; func (T) g(ctx context.Context, ch chan<- error) { SELECT }; func (t T) f() { c := make(chan error, 1); go t.g(ctx, c) }",
		"type T struct{ c chan error }; var t = T{c: make(chan error, 1)}; func f() { ch := t.c; SELECT }",
		"func f() { ch := make(chan error, 1); select { case ch <- nil: return; case <-ctx.Done(): }; release() }",
	} {
		require.Contains(t, bufferedSelect(codeWith(code), leftBehind), "lock.go:3", code)
	}
	for _, code := range []string{
		"func f() { ch := make(chan error); SELECT }",
		"const n = 0; func f() { ch := make(chan error, n); SELECT }",
		"func g() { ch := make(chan error, 1); ch <- nil }; func f() { ch := make(chan error); SELECT }",
		"func f() { ch := make(chan error, 1); select { case <-ch: ; case <-ctx.Done(): release() } }",
		"func f() { ch := make(chan error, 1); select { case ch <- nil: ; default: release() } }",
		"func f() { ch := make(chan error, 1); select { case ch <- nil: ; case <-ctx.Done(): } }",
		"func f() { mutex := make(chan bool, 1); select { case mutex <- true: ; case <-ctx.Done(): return } }",
		"func f() { ch := make(chan error, 1) /* SELECT */ }",
	} {
		_, valid := parse(codeWith(code))
		require.True(t, valid, code)
		require.Empty(t, bufferedSelect(codeWith(code), leftBehind), code)
	}
}

func TestAdviceAboutASelectNeedsALockThatWasLeftBehind(t *testing.T) {
	code := codeWith("func f() { ch := make(chan error, 1); SELECT }")
	require.Empty(t, bufferedSelect(code, userlock.Finding{Verdict: verdict.Broken}))
	for _, kind := range trace.ConflictKinds() {
		run := &verdict.Report{Trace: trace.Trace{{Conflict: trace.Conflict{Kind: kind}}}}
		require.Equal(t, kind == trace.NotReleased, bufferedSelect(code, userlock.Finding{Run: run}) != "", kind)
	}
}

package contract

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALockWithoutErrorValuesMayReturnAny(t *testing.T) {
	any, other := errors.New("any"), errors.New("other")
	require.True(t, matches(any, nil))
	require.False(t, matches(nil, nil), "nil is not an error")
	require.True(t, matches(any, any))
	require.False(t, matches(any, other))
}

func TestAFailureSaysWhatWasExpectedAndWhereTheRuleIs(t *testing.T) {
	var failure Failure
	test := func(check func(*ruleTest)) string {
		done := make(chan bool)
		go func() { // FailNow ends the goroutine
			defer close(done)
			check(&ruleTest{transcript: &transcript{}, t: &testing.T{}, errs: Errors{NotHeld: errNotHeld}, report: func(f Failure) { failure = f }})
		}()
		<-done
		return failure.String()
	}
	require.Equal(t, "second Unlock: expected ErrNotHeld, got no error", test(func(rt *ruleTest) { rt.isError(nil, errNotHeld, "second Unlock") }))
	require.Regexp(t, `^contract/errors_test\.go:\d+$`, failure.Source)
	require.Equal(t, `Unlock: expected no error, got the error "not held"`, test(func(rt *ruleTest) { rt.noError(errNotHeld, "Unlock") }))
	require.Equal(t, "second Lock: expected an error, got no error", test(func(rt *ruleTest) { rt.isError(nil, rt.errs.Busy, "second Lock") }))
}

var errNotHeld = errors.New("not held")

package external

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAlwaysWaits(t *testing.T) {
	for name, test := range map[string]struct {
		durations []time.Duration // of the calls
		want      bool
	}{
		"fast":            {[]time.Duration{time.Millisecond}, false},
		"slow at first":   {[]time.Duration{3 * time.Second, time.Millisecond}, false},
		"slow each time":  {[]time.Duration{2 * time.Second, 2 * time.Second, 2 * time.Second}, true},
		"does not return": {[]time.Duration{time.Minute}, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				defer time.Sleep(time.Hour) // until the last call has returned
				calls := 0
				require.Equal(t, test.want, alwaysWaits(callPatience, func() {
					calls++
					time.Sleep(test.durations[calls-1])
				}))
			})
		})
	}
}

package realredis

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestDelaysAreNoticed(t *testing.T) {
	for name, test := range map[string]struct {
		stall, reply time.Duration
		late         bool
	}{
		"in time":      {tolerance, slowestReply, false},
		"a stall":      {2 * tolerance, 0, true},
		"a slow reply": {0, 2 * slowestReply, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			d := &delays{lastBeat: time.Now()}
			time.Sleep(test.stall) // without a heartbeat
			d.replied(time.Now().Add(-test.reply))
			require.Equal(t, test.late, d.exceed(tolerance, slowestReply), name)
		})
	}
}

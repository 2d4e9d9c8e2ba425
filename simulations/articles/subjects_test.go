package articles

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/verdict"
)

// verdicts has the expected verdict of each race on each lock. The first line names the locks.
//
// No lock renews its lease, reports a loss or has a fencing token, so overrun, partition and
// stop-the-world break for all of them, as for stages 1 to 4.
//
// block-forever has no time limit. wait-budget sets one, and shows that it is not kept; the article does
// not promise it.
//
// handoff holds because a pause of 100ms between attempts is short enough. The article does not name the
// duration; with 700ms the verdict would be BROKEN. B acquires the lock before C only because the
// simulator schedules B first: these locks have no queue.
const verdicts = `
race                 simple  owner   lua     setnx-expire  lua-acquire  try     block-forever  block-budget
crash-before-expire  holds   holds   holds   BROKEN        holds        holds   holds          holds
misdelete            BROKEN  holds   holds   BROKEN        BROKEN       holds   holds          holds
gc-pause             BROKEN  BROKEN  holds   BROKEN        BROKEN       holds   holds          holds
handoff              –       –       –       –             –            –       holds          holds
wait-budget          –       –       –       –             –            –       BROKEN         BROKEN
holder-crash         –       –       –       –             –            –       holds          holds
lost-reply           BROKEN  BROKEN  BROKEN  BROKEN        BROKEN       BROKEN  BROKEN         BROKEN
resent               BROKEN  BROKEN  BROKEN  BROKEN        BROKEN       BROKEN  BROKEN         BROKEN
overrun              BROKEN  BROKEN  BROKEN  BROKEN        BROKEN       BROKEN  BROKEN         BROKEN
partition            BROKEN  BROKEN  BROKEN  BROKEN        BROKEN       BROKEN  BROKEN         BROKEN
dead-connection      –       –       –       –             –            –       –              –
stop-the-world       BROKEN  BROKEN  BROKEN  BROKEN        BROKEN       BROKEN  BROKEN         BROKEN
failover             BROKEN  BROKEN  BROKEN  BROKEN        BROKEN       BROKEN  BROKEN         BROKEN
`

func TestVerdicts(t *testing.T) {
	want := expected(t)
	for _, subject := range Subjects() {
		t.Run(subject.Name, func(t *testing.T) {
			runner := simulations.NewRunner(subject)
			for _, scenario := range simulations.Scenarios() {
				t.Run(scenario.Name, func(t *testing.T) {
					verdict, known := want[scenario.Name][path.Base(subject.Name)]
					require.True(t, known, "the table has no verdict for %s on %s", scenario.Name, subject.Name)
					report := runner.Play(t, scenario)
					fmt.Fprint(t.Output(), report)
					report.Require(t, verdict, scenario.About)
				})
			}
		})
	}
}

// expected returns the table: the verdicts of each race, by the name of the lock.
func expected(t *testing.T) map[string]map[string]verdict.Verdict {
	rows := strings.Split(strings.TrimSpace(verdicts), "\n")
	locks, want := strings.Fields(rows[0])[1:], map[string]map[string]verdict.Verdict{}
	for _, row := range rows[1:] {
		fields := strings.Fields(row)
		require.Len(t, fields[1:], len(locks), "verdicts of %s", fields[0])
		want[fields[0]] = map[string]verdict.Verdict{}
		for i, lock := range locks {
			want[fields[0]][lock] = verdict.Verdict(fields[i+1])
		}
	}
	require.Len(t, want, len(simulations.Scenarios()))
	return want
}

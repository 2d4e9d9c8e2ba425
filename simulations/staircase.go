package simulations

import (
	"path"
	"slices"
	"strings"

	"redislocklab/simulations/verdict"
	"redislocklab/simulations/world"
)

// expected has the verdict of every race on every lock. The first line names the locks, in the order
// of beyond.Columns: to add one, add its name there and a verdict to each row. TestStaircase checks
// the verdicts in the simulation, and the tests of realredis check them in real time.
var expected = newTable(
	"                       stage1 stage2 stage3 stage4 stage5 fenced quorum native",
	row{crashBeforeExpire, "holds  holds  holds  holds  holds  holds  holds  holds"},
	row{misdelete, "        BROKEN holds  holds  holds  holds  holds  holds  holds"},
	row{gcPause, "          BROKEN BROKEN holds  holds  holds  holds  holds  holds"},
	row{handoff, "          –      –      –      holds  holds  holds  –      –"},
	row{waitBudget, "       –      –      –      holds  holds  holds  –      –"},
	row{holderCrash, "      –      –      –      holds  holds  holds  –      –"},
	row{lostReply, "        BROKEN BROKEN BROKEN holds  holds  holds  holds  BROKEN"},
	row{resent, "           BROKEN BROKEN BROKEN holds  holds  holds  holds  BROKEN"},
	row{overrun, "          BROKEN BROKEN BROKEN BROKEN holds  holds  holds  BROKEN"},
	row{partition, "        BROKEN BROKEN BROKEN BROKEN holds  holds  holds  BROKEN"},
	row{deadConnection, "   –      –      –      –      holds  holds  holds  –"},
	row{stopTheWorld, "     BROKEN BROKEN BROKEN BROKEN BROKEN holds  BROKEN BROKEN"},
	row{failover, "         BROKEN BROKEN BROKEN BROKEN BROKEN BROKEN holds  BROKEN"},
)

// expectedOfArticles has the same for the locks of the articles.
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
var expectedOfArticles = newTable(
	"                       simple owner  lua    setnx-expire lua-acquire try    block-forever block-budget",
	row{crashBeforeExpire, "holds  holds  holds  BROKEN       holds       holds  holds         holds"},
	row{misdelete, "        BROKEN holds  holds  BROKEN       BROKEN      holds  holds         holds"},
	row{gcPause, "          BROKEN BROKEN holds  BROKEN       BROKEN      holds  holds         holds"},
	row{handoff, "          –      –      –      –            –           –      holds         holds"},
	row{waitBudget, "       –      –      –      –            –           –      BROKEN        BROKEN"},
	row{holderCrash, "      –      –      –      –            –           –      holds         holds"},
	row{lostReply, "        BROKEN BROKEN BROKEN BROKEN       BROKEN      BROKEN BROKEN        BROKEN"},
	row{resent, "           BROKEN BROKEN BROKEN BROKEN       BROKEN      BROKEN BROKEN        BROKEN"},
	row{overrun, "          BROKEN BROKEN BROKEN BROKEN       BROKEN      BROKEN BROKEN        BROKEN"},
	row{partition, "        BROKEN BROKEN BROKEN BROKEN       BROKEN      BROKEN BROKEN        BROKEN"},
	row{deadConnection, "   –      –      –      –            –           –      –             –"},
	row{stopTheWorld, "     BROKEN BROKEN BROKEN BROKEN       BROKEN      BROKEN BROKEN        BROKEN"},
	row{failover, "         BROKEN BROKEN BROKEN BROKEN       BROKEN      BROKEN BROKEN        BROKEN"},
)

// expectedOfLesson4 has the same for the two short locks of lesson 4.
var expectedOfLesson4 = newTable("sleeping waking", row{handoff, "BROKEN holds"})

type row struct {
	race     world.Scenario
	verdicts string
}

type table struct {
	locks []string
	rows  []row
}

func newTable(locks string, rows ...row) table { return table{strings.Fields(locks), rows} }

// Scenarios returns all races, in the order of the table.
func Scenarios() (races []world.Scenario) {
	for _, row := range expected.rows {
		races = append(races, row.race)
	}
	return races
}

// Expected returns the verdict that a race must give on a lock, whose name is "stage1_setnx" or only
// "stage1". It is "" if no table has the race and the lock.
func Expected(race, lock string) verdict.Verdict {
	lock, _, _ = strings.Cut(path.Base(lock), "_")
	for _, t := range []table{expected, expectedOfArticles, expectedOfLesson4} {
		if nth := slices.Index(t.locks, lock); nth >= 0 {
			return t.cell(race, nth)
		}
	}
	return ""
}

// Cell returns what Expected does, for the nth lock of beyond.Columns, from 0.
func Cell(race string, nth int) verdict.Verdict { return expected.cell(race, nth) }

func (t table) cell(race string, nth int) verdict.Verdict {
	for _, row := range t.rows {
		if verdicts := strings.Fields(row.verdicts); row.race.Name == race && 0 <= nth && nth < len(verdicts) {
			return verdict.Verdict(verdicts[nth])
		}
	}
	return ""
}

// Answer returns the index in beyond.Columns of the first lock that holds in the race: the lesson that
// solves its problem. It is -1 if no lock holds, or if there is no such race.
func Answer(race string) int {
	return slices.IndexFunc(expected.locks, func(lock string) bool { return Expected(race, lock) == verdict.Holds })
}

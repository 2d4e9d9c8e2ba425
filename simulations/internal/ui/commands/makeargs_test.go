//go:build unix

package commands

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLinesThatRun(t *testing.T) {
	for line, want := range map[string]string{
		// The lab knows which numbers exist, and says what is missing.
		"make stage7": "lesson|7", "make diff1": "diff|1", "make exercise99": "exercise|99", "make explore": "explore",

		"make explore stage=3 Fault=1":                 "explore|3|||1",
		"make judge java-lock=C java_cp='a b'":         "judge|JAVA_LOCK=C JAVA_CP=a b",
		"make judge LOCK=x GOGC=50 lab_lang=zh":        "judge|x",
		"make stage2 diff2 race STAGE=2 RACE=gc-pause": "lesson|2\ndiff|2\nrace|gc-pause|2",

		// An exported variable counts if none is typed for the same argument.
		"STAGE=2 RACE=overrun make race RACE=gc-pause":     "race|gc-pause|2",
		"STAGE=2 make matrix STAGE=":                       "matrix",
		"LOCK='a$b' make play":                             "play-lock|a$b",
		"LOCK=x STAGE=2 make report":                       "report-lock|x",
		"LOCK=x make play LOCK=":                           "play",
		"STAGE=2 make play LOCK=x":                         "play-lock|x",
		"PROGRAM=backup make play STAGE=2":                 "play|2",
		"PROGRAM=backup make -e play stage=2":              "play|2",
		"PROGRAM=backup JAVA_CP=lib make judge LOCK=x":     "judge|x",
		"JAVA_CP=lib make judge JAVA_LOCK=C":               "judge|JAVA_LOCK=C JAVA_CP=lib",
		"JAVA_LOCK=C JAVA_CP=old make judge JAVA_CP=lib":   "judge|JAVA_LOCK=C JAVA_CP=lib",
		"RACE=gc-pause make exercise3 SCHEDULE=AAB":        "exercise|3|AAB",
		"SCHEDULE=AAB make replay PROGRAM=x RACE=gc-pause": "replay-lock|PROGRAM=x|gc-pause",

		// Build systems often export STAGE. It must not move the bookmark.
		"STAGE=2 make next": "next", "STAGE=2 make -e next": "next", "STAGE=production make next STAGE=3": "next|3",
	} {
		require.Equal(t, result{output: want}, typeLine(t, line), line)
	}
}

func TestLinesThatRunNothing(t *testing.T) {
	lines := map[string]string{
		"make judge LOCK=x PROGRAM=y":               "LOCK and PROGRAM cannot be used together",
		"LOCK=x JAVA_LOCK=y make judge":             "LOCK and JAVA_LOCK cannot be used together",
		"make exercise3 RACE=gc-pause SCHEDULE=AAB": "RACE and SCHEDULE cannot be used together",
		"make stage1 play STAGE=2 PROGRAM=x":        "STAGE and PROGRAM cannot be used together",
		"make play stage=2 STAGE=3":                 "two values for STAGE",
		"make play stage=2 stages=3":                "two values for STAGE",

		"make explore STAGE=3 FALTS=1": "the closest match is FAULTS",
		"make play PROGRM=x":           "the closest match is PROGRAM",
		"make progress LAB_LNAG=zh":    "the closest match is LAB_LANG",

		"make stgae3": `"make stage3"?`, "make exercise": `"make exercise1"?`, "make raec": `"make race"?`, "make hlep": `"make help"?`,
		"make judge1": `"make judge"?`, "make xyz": "There is no \"make xyz\".\n", "make check-all": `There is no "make check-all"`,

		"make hint2 3": `"make hint2 N=3"?`, "make hint 12 3": `"make hint12 N=3"?`,
		"make exercise2 3": "needs a name", "make hint2 3 4": "needs a name", "make play 2": "needs a name", "make play STAGE 2": "needs a name",
	}
	for _, c := range All() {
		if name, isNumbered := strings.CutSuffix(c.Target, "%"); isNumbered {
			lines["make "+name+" 10"] = `"make ` + name + `10"?`
		}
	}
	for line, want := range lines {
		got := typeLine(t, line)
		require.True(t, got.failed, line)
		require.Empty(t, got.output, line)
		require.Contains(t, got.messages, want, line)
	}
}

// The command runs all the same, because the variable may be meant for a lock in another language.
func TestUnusedVariablesAreNamed(t *testing.T) {
	for line, want := range map[string]string{
		"play LEVEL=2": "LEVEL", "stage1 stage2 stage=2": "STAGE", "matrix RACE=gc-pause": "RACE", "progress LANG=C": "LANG",
		"report ACTORS=3": "ACTORS", "judge PROGRAM=x MY_OPTION=1": "MY_OPTION",
		"progress match=one": "match", "race name=gc-pause": "name", // the Makefile must not use such names itself
	} {
		got := typeLine(t, "make "+line)
		require.False(t, got.failed, line)
		require.NotEmpty(t, got.output, line)
		require.Equal(t, 1, strings.Count(got.messages, "does not use "+want+"."), "%s\n%s", line, got.messages)
	}
}

// A project can call the lab from a Makefile whose own variables resemble those of the lab.
func TestVariablesOfAnotherMakeAreIgnored(t *testing.T) {
	const outer = "outer: ; @$(MAKE) -f Makefile -f \"$$MORE\" explore STAGE=3\n"
	for _, variable := range []string{"STATE=prod", "stage=prod", "actor=bot", "RACE=1"} {
		require.Equal(t, result{output: "explore|3"}, typeLine(t, "make outer "+variable, outer), variable)
	}
}

func TestSuggestionHasANumberThatTheCommandAccepts(t *testing.T) {
	for typed, want := range map[string]string{"stage": "stage1", "hint": "hint1", "diff": "diff2", "carry": "carry4", "cary5": "carry5"} {
		require.Equal(t, want, nearestTarget(typed))
	}
}

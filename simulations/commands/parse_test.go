package commands

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The program knows every command of make, and what stands behind it.
func TestParseKnowsTheWordsOfMake(t *testing.T) {
	for _, c := range table {
		for _, example := range c.Examples {
			if c.Name == "" {
				continue
			}
			want, err := c.Arguments(example.Args)
			require.NoError(t, err)
			for _, line := range []string{c.makeLine(example.Args), c.programLine("lab", example.Args), strings.Join(append([]string{"lab", c.Name}, example.Args...), " ")} {
				if line == "" {
					continue
				}
				parsed, values, err := Parse(typed(line)[1:])
				require.NoError(t, err, line)
				require.Equal(t, c.Name, parsed.Name, line)
				require.Equal(t, want, values, line)
			}
		}
	}
}

// A printed command names the arguments after one that is left out, and keeps the parts of a program together.
func TestParseReadsWhatMakePrints(t *testing.T) {
	for _, words := range [][]string{
		{"exercise", "3", "overrun"}, {"exercise", "3", "", "all"}, {"judge", "../lock", "", "", "", "", "", "all"},
		{"judge", Program("python3 adapter.py")}, {"judge", Java("com.shop.LabAdapter", "../classes:../lib/*")},
	} {
		line := Make(words[0], words[1:]...)
		c, values, err := Parse(typed(line)[1:])
		require.NoError(t, err, line)
		require.Equal(t, words, append([]string{c.Name}, values[:len(words)-1]...), line)
	}
}

func TestParse(t *testing.T) {
	for line, want := range map[string]string{
		"stage 3":                                "lesson 3 ",
		"SHOW=change stage3":                     "lesson 3 change",
		"lesson3":                                "lesson 3 ",
		"LOCK=./lock replay RACE=gc-pause":       "replay-lock ./lock gc-pause  ",
		"replay ./lock AAAtBA":                   "replay-lock ./lock AAAtBA  ",
		"play ..":                                "play-lock ..     ",
		`play C:\lock`:                           `play-lock C:\lock     `,
		"replay article2/lua A":                  "replay article2/lua A  ",
		"play":                                   "play      ",
		"play LOCK=./lock FAULTS=0":              "play-lock ./lock    0 ",
		"replay STAGE=2 SCHEDULE=AAAtBA ACTORS=": "replay 2 AAAtBA  ",
	} {
		c, values, err := Parse(strings.Fields(line))
		require.NoError(t, err, line)
		require.Equal(t, want, c.Name+" "+strings.Join(values, " "), line)
	}
	for line, want := range map[string]string{
		"dance": `no command "dance"`, "race3": `no command "race3"`, "STAGE=2": "only variables", "peers": "run make peers in a clone",
		"stage": "needs more arguments", "stage3 4 5": "at most", "replay LOCK=x STAGE=2": "no argument STAGE",
	} {
		_, _, err := Parse(strings.Fields(line))
		require.ErrorContains(t, err, want, line)
	}
}

// Another caller gets commands that it can run, and no others.
func TestCommandsNameTheCaller(t *testing.T) {
	t.Cleanup(func() { CallWith("make") })
	const text = "Next: make stage2\n\n    make race RACE=gc-pause STAGE=2\n\nRun `make test`, or `make judge LOCK=x`, and make progress.\n"
	require.Equal(t, text, ForCaller(text))
	require.Equal(t, `make judge LOCK='a$$b'`, Make("judge", "a$b"))
	CallWith("./lab.exe")
	require.Equal(t, "Next: ./lab.exe stage2\n\n    ./lab.exe race RACE=gc-pause STAGE=2\n\n"+
		"Run `make test`, or `./lab.exe judge LOCK=x`, and make progress.\n", ForCaller(text))
	require.Equal(t, `./lab.exe judge LOCK='a$b'`, Make("judge", "a$b"))
}

func TestArgumentsByPlaceOrName(t *testing.T) {
	judge, _ := Find("judge")
	for given, want := range map[string][]string{
		"lock":                      {"lock", "", "", "", "", "", "", ""},
		"lock 3 FORMAT=json":        {"lock", "3", "", "", "", "json", "", ""},
		"FAULTS=0 lock ACTORS=2":    {"lock", "2", "", "0", "", "", "", ""},
		"ACTORS=2 lock 1":           {"lock", "2", "1", "", "", "", "", ""},
		"LOCK=lock PROMISES=told,":  {"lock", "", "", "", "told,", "", "", ""},
		"PROGRAM=./adapter 3":       {"PROGRAM=./adapter", "3", "", "", "", "", "", ""},
		"JAVA_CP=a:b JAVA_LOCK=C 3": {"JAVA_LOCK=C JAVA_CP=a:b", "3", "", "", "", "", "", ""},
	} {
		values, err := judge.Arguments(strings.Fields(given))
		require.NoError(t, err)
		require.Equal(t, want, values, given)
	}
	for given, want := range map[string]string{
		"":                  "judge needs more arguments: LOCK or PROGRAM or JAVA_LOCK with JAVA_CP",
		"lock COLOUR=red":   "judge has no argument COLOUR; its arguments: LOCK or PROGRAM or JAVA_LOCK with JAVA_CP, ACTORS",
		"1 2 3 4 5 6 7 8 9": "judge has at most 8 arguments",
		"lock LOCK=other":   "LOCK",
		"lock 2 ACTORS=2":   "ACTORS",
	} {
		_, err := judge.Arguments(strings.Fields(given))
		require.ErrorContains(t, err, want, given)
	}
}

func TestOnlyRequiredArgumentsAreMissing(t *testing.T) {
	for line, missing := range map[string]string{"explore": "STAGE", "replay 2": "SCHEDULE", "replay SCHEDULE=A": "STAGE"} {
		_, _, err := Parse(strings.Fields(line))
		require.Regexp(t, "needs more arguments: "+missing+"$", err, line)
	}
}

package commands

import (
	"os"
	"slices"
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
		"stage3_lua/":                            "lesson 3_lua/ ",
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
		"lock COLOUR=red":   "judge has no argument COLOUR; its arguments are LOCK or PROGRAM or JAVA_LOCK with JAVA_CP, ACTORS",
		"1 2 3 4 5 6 7 8 9": "judge takes at most 8 arguments",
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

// spellings returns other ways to write the same word.
func spellings(name string) []string {
	otherNumber := name + "S"
	if stem, found := strings.CutSuffix(name, "IES"); found {
		otherNumber = stem + "Y"
	} else if stem, found := strings.CutSuffix(name, "S"); found {
		otherNumber = stem
	}
	lower := strings.ToLower(name)
	return []string{lower, strings.ReplaceAll(lower, "_", "-"), name[:1] + lower[1:], otherNumber, strings.ToLower(otherNumber)}
}

// mistakes returns a name with a missing, a doubled, a wrong and a swapped letter. One letter alone has no near misses.
func mistakes(name string) []string {
	if len(name) == 1 {
		return nil
	}
	return []string{name[:1] + name[2:], name[:2] + name[1:], strings.ToLower(name[:1] + "Q" + name[2:]), name[1:2] + name[:1] + name[2:]}
}

// forEachVariable calls test for each variable of the table, with a command that reads it and its other required arguments.
func forEachVariable(t *testing.T, test func(t *testing.T, name string, c Command, words []string)) {
	for _, name := range variablesOf(table...) {
		reads := func(c Command) bool { return c.Name != "" && slices.Contains(variablesOf(c), name) }
		i := slices.IndexFunc(table, reads)
		if i < 0 { // only make has it
			continue
		}
		c := table[i]
		words := []string{strings.Replace(c.Target, "%", "1", 1)}
		for _, arg := range c.Args[:c.Required] {
			if names := arg.variables(); names != nil && !slices.Contains(names, name) {
				words = append(words, names[0]+"=1")
			}
		}
		if name == "JAVA_CP" {
			words = append(words, "JAVA_LOCK=C")
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, name, c, slices.Clip(words))
		})
	}
}

func TestEverySpellingOfAVariableIsAccepted(t *testing.T) {
	forEachVariable(t, func(t *testing.T, name string, c Command, words []string) {
		_, want, err := Parse(append(words, name+"=a b"))
		require.NoError(t, err)
		for _, spelling := range spellings(name) {
			parsed, values, err := Parse(append(words, spelling+"=a b"))
			require.NoError(t, err, spelling)
			require.Equal(t, c.Name, parsed.Name, spelling)
			require.Equal(t, want, values, spelling)
		}
	})
}

func TestNearMissesNameTheVariable(t *testing.T) {
	check := func(t *testing.T, name string, words []string) {
		for _, mistake := range mistakes(name) {
			_, _, err := Parse(append(words, mistake+"=1"))
			require.EqualError(t, err, "there is no variable "+mistake+"; the closest match is "+name)
		}
	}
	forEachVariable(t, func(t *testing.T, name string, _ Command, words []string) { check(t, name, words) })
	for _, name := range settings {
		check(t, name, []string{"progress"})
	}
}

func TestEverySpellingOfASettingIsAccepted(t *testing.T) {
	for _, name := range settings {
		for _, spelling := range append(spellings(name), name) {
			environment, others := Settings([]string{"judge", spelling + "=a=b", "./lock"})
			require.Equal(t, map[string]string{name: "a=b"}, environment)
			require.Equal(t, []string{"judge", "./lock"}, others)
		}
	}
}

func TestVariablesOfToolsArePassedOn(t *testing.T) {
	for _, name := range strings.Fields(`GOFLAGS GOPROXY GOGC GOTOOLCHAIN CGO_ENABLED CC PYTHONPATH JAVA_HOME https_proxy
		NO_PROXY TMPDIR REQUIRE_REDIS NODE_MODULES`) {
		environment, _ := Settings([]string{name + "=1"})
		require.Equal(t, map[string]string{name: "1"}, environment)
	}
}

func TestAmbiguousLinesRunNothing(t *testing.T) {
	for line, want := range map[string]string{"play stage=2 STAGE=3": "two values for STAGE", "judge JAVA_CP=x": "JAVA_LOCK is missing"} {
		_, _, err := Parse(strings.Fields(line))
		require.ErrorContains(t, err, want, line)
	}
}

func TestNoMessageShowsAPassword(t *testing.T) {
	for _, url := range []string{"rediss://:secret=@redis.invalid?db=1", "user:secret@redis.invalid", "redis://user:secret@redis.invalid:6379"} {
		for _, line := range []string{
			"%", "REDIS_UR=%", "explore STAGE=3 REDIS_UR=%", "explore STAGE=3 url=%", "explore STAGE=3 %", "explore STAGE=3 REDIS_URL %",
			"explore STAGE=3 REDIS_URL= %", "explore STAGE=3 REDIS_URL:%", "dance URL=%", "test %", "progress %",
			"explore STAGE=3 PASSWORD=secret", "explore STAGE=3 password=secret",
		} {
			_, others := Settings(strings.Fields(strings.Replace(line, "%", url, 1)))
			_, _, err := Parse(others)
			require.Error(t, err, line)
			require.NotContains(t, err.Error(), "secret", line)
		}
		_, _, err := Parse([]string{"judge", "LOCK=" + url})
		require.ErrorIs(t, err, errAddress)
	}
}

func TestFoldersAreNoVariables(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("stage=2", 0o755))
	for _, folder := range []string{"stage=2", "./a=b", `C:\go\pkg\mod\lock@v1.0.0`, "~/my lock"} {
		_, values, err := Parse([]string{"judge", folder})
		require.NoError(t, err, folder)
		require.Equal(t, folder, values[0])
	}
	c, _, err := Parse([]string{"play", "~/lock"})
	require.NoError(t, err)
	require.Equal(t, "play-lock", c.Name)
}

package commands

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
)

// typeMake runs make as a user does: not under another make, and in English. Its lab prints the arguments.
func typeMake(t *testing.T, args ...string) (output, messages string, ok bool) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	run := exec.Command("make", append([]string{"--old-file=lab", "LAB=printf '[%s]'"}, args...)...)
	run.Dir = "../.."
	run.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME"), "FAST_BUILD=0"}
	var stderr strings.Builder
	run.Stderr = &stderr
	stdout, err := run.Output()
	return string(stdout), stderr.String(), err == nil
}

// echo returns the arguments with which make prints a variable of the environment of a target's recipe.
func echo(t *testing.T, target, variable string) []string {
	recipe := filepath.Join(t.TempDir(), "Makefile")
	require.NoError(t, os.WriteFile(recipe, []byte(target+":\n\t@printf %s \"$$"+variable+"\"\n"), 0o600))
	return []string{"-f", "Makefile", "-f", recipe, target}
}

// some returns all cases, or only the last one in a quick test: each starts make.
func some(cases ...string) []string {
	if testing.Short() {
		return cases[len(cases)-1:]
	}
	return cases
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
	return slices.Compact(some(lower, strings.ReplaceAll(lower, "_", "-"), name[:1]+lower[1:], otherNumber, strings.ToLower(otherNumber)))
}

// mistakes returns a name with a missing, a doubled, a wrong and a swapped letter. One letter alone has no near misses.
func mistakes(name string) []string {
	if len(name) == 1 {
		return nil
	}
	return some(name[:1]+name[2:], name[:2]+name[1:], strings.ToLower(name[:1]+"Q"+name[2:]), name[1:2]+name[:1]+name[2:])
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
		wantOutput, _, _ := typeMake(t, append(words, name+"=a b")...)
		require.Contains(t, wantOutput, "a b")
		for _, spelling := range spellings(name) {
			parsed, values, err := Parse(append(words, spelling+"=a b"))
			require.NoError(t, err, spelling)
			require.Equal(t, c.Name, parsed.Name, spelling)
			require.Equal(t, want, values, spelling)

			output, messages, _ := typeMake(t, append(words, spelling+"=a b")...)
			require.Equal(t, wantOutput, output, spelling)
			require.Empty(t, messages, spelling)
		}
	})
}

func TestNearMissesNameTheVariable(t *testing.T) {
	check := func(t *testing.T, name string, words []string) {
		for _, mistake := range mistakes(name) {
			_, _, err := Parse(append(words, mistake+"=1"))
			require.EqualError(t, err, "there is no variable "+mistake+"; the nearest name is "+name)

			output, messages, ok := typeMake(t, append(words, mistake+"=1")...)
			require.False(t, ok, mistake)
			require.Empty(t, output, mistake)
			require.Contains(t, messages, "There is no variable "+mistake+". Did you mean "+name+"?")
		}
	}
	forEachVariable(t, func(t *testing.T, name string, _ Command, words []string) { check(t, name, words) })
	for _, name := range settings {
		check(t, name, []string{"progress"})
	}
}

func TestEverySpellingOfASettingIsAccepted(t *testing.T) {
	for _, name := range append([]string{"FAST_BUILD", "SLOW_FLAGS", "SAVE"}, settings...) {
		for _, spelling := range append(spellings(name), name) {
			output, _, _ := typeMake(t, append(echo(t, "bench", name), spelling+"=zh")...)
			require.Equal(t, "zh", output, spelling)
			if slices.Contains(settings, name) {
				environment, others := Settings([]string{"judge", spelling + "=a=b", "./lock"})
				require.Equal(t, map[string]string{name: "a=b"}, environment)
				require.Equal(t, []string{"judge", "./lock"}, others)
			}
		}
	}
	output, _, _ := typeMake(t, append(echo(t, "test", "GOFLAGS"), "fast_build=1")...)
	require.Contains(t, output, "-trimpath")
}

func TestMakeKnowsTheLanguageInAnyCase(t *testing.T) {
	for _, typed := range []string{"LAB_LANG=ZH", "lab_lang=Zh_CN", "LAB_LANG=zh-cn"} {
		output, messages, _ := typeMake(t, "help", typed)
		require.Contains(t, output, "课程", typed)
		require.Empty(t, messages, typed)
	}
	output, messages, _ := typeMake(t, "help", "LAB_LANG=cn")
	require.Contains(t, output, "Lessons")
	require.Contains(t, messages, "LAB_LANG can be zh")
}

func TestVariablesOfToolsArePassedOn(t *testing.T) {
	for _, name := range strings.Fields(`GOFLAGS GOPROXY GOGC GOTOOLCHAIN CGO_ENABLED CC PYTHONPATH JAVA_HOME https_proxy
		NO_PROXY TMPDIR REQUIRE_REDIS NODE_MODULES`) {
		output, messages, _ := typeMake(t, append(echo(t, "judge", name), name+"=1")...)
		require.Equal(t, "1", output, name)
		require.NotContains(t, messages, name)
		environment, _ := Settings([]string{name + "=1"})
		require.Equal(t, map[string]string{name: "1"}, environment)
	}
	for _, line := range []string{"check-tests SLOW_FLAGS=-v", "bench SAVE=1", "peers RACE=gc-pause SAVE=1", "test FAST_BUILD=0", "stage1 race STAGE=2"} {
		_, messages, ok := typeMake(t, append(strings.Fields(line), "--dry-run")...)
		require.True(t, ok, line)
		require.NotContains(t, messages, "Note", line)
	}
}

// make runs the command all the same, because the variable may be meant for a lock in another language.
func TestMakeNamesUnusedVariables(t *testing.T) {
	for line, want := range map[string]string{
		"play LEVEL=2": "LEVEL", "stage1 stage=2": "STAGE", "matrix RACE=gc-pause": "RACE", "progress LANG=zh": "LANG",
		"play LOCK=x STAGE=2": "STAGE", "report ACTORS=3": "ACTORS", "judge PROGRAM=x MY_OPTION=1": "MY_OPTION",
		"progress match=one": "match", "race name=gc-pause": "name", // variables.mk must not use such names itself
	} {
		output, messages, ok := typeMake(t, strings.Fields(line)...)
		require.True(t, ok, line)
		require.NotEmpty(t, output, line)
		require.Contains(t, messages, "does not use "+want+".", line)
		for text := range strings.Lines(messages) {
			require.LessOrEqual(t, drawing.Width(text), 81, text)
		}
	}
}

// A project can call the lab from a Makefile whose own variables resemble those of the lab.
func TestVariablesOfAnotherMakeAreIgnored(t *testing.T) {
	outer := filepath.Join(t.TempDir(), "Makefile")
	require.NoError(t, os.WriteFile(outer, []byte("all:\n\t@$(MAKE) -s --old-file=lab explore STAGE=3\n"), 0o600))
	for _, variable := range some("STATE=prod", "stage=prod", "actor=bot") {
		output, messages, ok := typeMake(t, "-f", outer, variable)
		require.True(t, ok, messages)
		require.Equal(t, "[explore][3][][][][]", output, variable)
		require.Empty(t, messages, variable)
	}
}

func TestAmbiguousLinesRunNothing(t *testing.T) {
	for line, want := range map[string]string{
		"play stage=2 STAGE=3": "two values for STAGE", "play stage=2 stages=3": "two values for STAGE",
		"play 2": "needs its name", "play STAGE 2": "needs its name", "play stag=2 LAB_LANG=zh": "没有变量 stag",
	} {
		output, messages, ok := typeMake(t, strings.Fields(line)...)
		require.False(t, ok, line)
		require.Empty(t, output, line)
		require.Contains(t, messages, want, line)
	}
	for line, want := range map[string]string{"play stage=2 STAGE=3": "two values for STAGE", "judge JAVA_CP=x": "JAVA_LOCK is missing"} {
		_, _, err := Parse(strings.Fields(line))
		require.ErrorContains(t, err, want, line)
	}
}

func TestNoMessageShowsAPassword(t *testing.T) {
	for _, url := range some("rediss://:secret=@redis.invalid?db=1", "user:secret@redis.invalid", "redis://user:secret@redis.invalid:6379") {
		for _, line := range []string{
			"%", "REDIS_UR=%", "explore STAGE=3 REDIS_UR=%", "explore STAGE=3 url=%", "explore STAGE=3 %", "explore STAGE=3 REDIS_URL %",
			"explore STAGE=3 REDIS_URL= %", "explore STAGE=3 REDIS_URL:%", "dance URL=%", "test %", "progress %",
			"explore STAGE=3 PASSWORD=secret", "explore STAGE=3 password=secret",
		} {
			words := strings.Fields(strings.Replace(line, "%", url, 1))
			output, messages, _ := typeMake(t, append(words, "--dry-run")...)
			require.NotEmpty(t, output+messages, line)
			require.NotContains(t, output+messages, "secret", line)

			_, others := Settings(words)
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

package commands

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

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
			require.EqualError(t, err, "there is no variable "+mistake+"; the nearest name is "+name)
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

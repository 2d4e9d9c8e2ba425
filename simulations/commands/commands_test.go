package commands

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
)

func TestHelpFitsTheScreen(t *testing.T) {
	for _, text := range []string{Usage("locklab"), strings.NewReplacer("\t@echo '", "", "'\n", "\n").Replace(MakeHelp())} {
		for line := range strings.Lines(text) {
			require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 80, line)
		}
	}
	for help := range strings.SplitSeq(MakeHelp(), "help:\n") {
		first, _, _ := strings.Cut(help, "\n\n")
		require.Less(t, strings.Count(first, "\n"), 23, "make help does not pause")
	}
}

// The test of the catalogue cannot see a text that lacks its mark.
func TestHelpIsTranslated(t *testing.T) {
	for _, c := range table {
		texts := []string{c.Group, c.Busy}
		for _, example := range c.Examples {
			texts = append(texts, example.Help, example.Note)
		}
		for _, text := range texts {
			require.True(t, text == "" || i18n.Catalogue()[text] != "", "%q needs i18n.Mark", text)
		}
	}
}

func TestMake(t *testing.T) {
	require.Equal(t, "make replay STAGE=2 SCHEDULE=AAAtBA PROMISES=fenced", Make("replay", "2", "AAAtBA", "", "fenced"))
	require.Equal(t, "make replay LOCK=../lock RACE=gc-pause", Make("replay-lock", "../lock", "gc-pause"))
	require.Equal(t, "make exercise3 SCHEDULE=AAtB", Make("exercise", "3", "AAtB"))
	require.Equal(t, "make exercise3", Make("exercise", "3", ""))
}

func TestFind(t *testing.T) {
	for name, want := range map[string]string{"lesson": "lesson", "stage": "lesson", "replay-lock": "replay-lock", "test": "", "": ""} {
		c, found := Find(name)
		require.Equal(t, want, c.Name)
		require.Equal(t, want != "", found)
	}
}

// runMake runs make with a lab that prints its arguments.
func runMake(t *testing.T, args ...string) string {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	run := exec.Command("make", append([]string{"--no-print-directory", "--old-file=lab", "LAB=printf '[%s]'"}, args...)...)
	run.Dir = "../.."
	output, _ := run.CombinedOutput()
	return string(output)
}

// Every example of a make target runs the command that the table has for it.
// typed returns the words of a command as a shell passes them on.
func typed(line string) (words []string) {
	for _, word := range regexp.MustCompile(`('[^']*'|[^ '])+`).FindAllString(line, -1) {
		words = append(words, strings.ReplaceAll(word, "'", ""))
	}
	return words
}

func TestMakeRunsTheSameCommand(t *testing.T) {
	for _, c := range table {
		for _, example := range c.Examples {
			if c.Name == "" || c.Target == "" {
				continue
			}
			line := c.makeLine(example.Args)
			want := "[" + strings.Join(append([]string{c.Name}, example.Args...), "][") + "]"
			require.Equal(t, strings.TrimRight(want, "[]"), strings.TrimRight(runMake(t, typed(line)[1:]...), "[]"), line)
		}
	}
}

// The lab, not make, knows which numbers exist. For an unknown target, make prints its help.
func TestMakeWithUnknownTargets(t *testing.T) {
	for target, want := range map[string]string{
		"stage7": "[lesson][7]", "diff1": "[diff][1]", "exercise9": "[exercise][9]",
		"stage": `There is no "make stage"`, "dance": `There is no "make dance"`,
	} {
		require.Contains(t, runMake(t, target), want)
	}
}

func TestNearestTarget(t *testing.T) {
	for typed, want := range map[string]string{
		"stgae3": "make stage3", "exercise": "make exercise1", "raec": "make race", "hlep": "make help", "judge1": "make judge", "xyz": "",
	} {
		output := runMake(t, typed)
		require.Equal(t, want != "", strings.Contains(output, "Did you mean"), output)
		require.Contains(t, output, want)
	}
}

func TestEveryVariableIsExplained(t *testing.T) {
	for _, page := range []string{"commands.md", "commands.zh-CN.md"} {
		text, err := os.ReadFile("../docs/" + page)
		require.NoError(t, err)
		for _, c := range table {
			for _, arg := range c.Args {
				for _, name := range arg.variables() {
					require.Regexp(t, "(?m)^\\| `.*\\b"+name+"\\b.*` \\|.* \\|.* \\|$", string(text), "%s: %s", page, name)
				}
			}
		}
	}
}

//go:build unix

package commands

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/ui/drawing"
)

// TestMain stands in for the lab's program if make starts it. It prints the command and its values, between bars.
func TestMain(m *testing.M) {
	call, fromMake := ReadMakeCall(os.Args[1:])
	if !fromMake {
		os.Exit(m.Run())
	}
	_, call.Typed = Settings(call.Typed)
	args, note, err := call.Arguments()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	if code := ForShell(args); code != "" {
		fmt.Println(code)
		return
	}
	command, values, _ := Parse(args) // Arguments has checked them
	fmt.Fprint(os.Stderr, note)
	fmt.Println(printed(command.Name, values))
}

func printed(name string, values []string) string {
	return strings.TrimRight(name+"|"+strings.Join(values, "|"), "|")
}

type result struct {
	output, messages string
	failed           bool
}

// typeLine runs a line in a shell, as a user does: not under another make. Its make reads the Makefile and then more rules,
// and starts TestMain instead of the lab.
func typeLine(t *testing.T, line string, rules ...string) result {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	program, err := os.Executable()
	require.NoError(t, err)
	more := filepath.Join(t.TempDir(), "more.mk")
	require.NoError(t, os.WriteFile(more, fmt.Appendf(nil, "LAB := '%s'\nbuild-lab := true\n%s", program, strings.Join(rules, "")), 0o600))
	shell := exec.Command("sh", "-c", strings.Replace(line, "make", `make -s -C ../../../.. -f Makefile -f "$MORE"`, 1))
	shell.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME"), "MORE=" + more, "FAST_BUILD=0"}
	var stderr strings.Builder
	shell.Stderr = &stderr
	stdout, err := shell.Output()
	return result{strings.TrimSpace(string(stdout)), stderr.String(), err != nil}
}

// Every example of the table runs the command that the table has for it.
func TestMakeRunsTheSameCommand(t *testing.T) {
	for _, c := range All() {
		for _, example := range c.Examples {
			if c.Name != "" && c.Target != "" {
				line := Make(c.Name, example.Args...)
				require.Equal(t, result{output: printed(c.Name, example.Args)}, typeLine(t, line), line)
			}
		}
	}
}

// A shell completes "make stage3" to a folder, which make must not take for a target that is up to date.
func TestFolderOfAStageStartsItsLesson(t *testing.T) {
	folders, err := filepath.Glob("../../../../stage?_*")
	require.NoError(t, err)
	require.Len(t, folders, 5)
	for _, folder := range folders {
		for _, goal := range []string{filepath.Base(folder), filepath.Base(folder) + "/"} {
			require.Equal(t, result{output: "lesson|" + strings.TrimPrefix(goal, "stage")}, typeLine(t, "make "+goal))
		}
	}
}

// Shells complete the targets in make's data base.
func TestTargetsHaveNames(t *testing.T) {
	targets := typeLine(t, "make -npq lab").output
	for _, c := range All() {
		if c.Target != "" {
			require.Contains(t, targets, "\n"+strings.Replace(c.Target, "%", "2", 1)+":")
		}
	}
}

// Every folder reaches the lab as it is, if a reader copies the folded command into a shell.
func TestCopiedCommandsKeepTheirValues(t *testing.T) {
	const promises = "owner-only,no-orphan,bounded-wait,exclusion,told"
	for _, folder := range []string{
		"../lock", "Alock", "my project/lock", "it's/lock", "a$b/$(c)/`d`", "#1/*?", `back\slash`, "锁/lock", "A=1 LOCK=2", `"a"  b`,
		Program("it's $x"), Java("com.shop.Lab$Adapter", "../my shop/classes:../lib/*"), strings.Repeat("long/", 30),
	} {
		command := Fold(76, "", Make("replay-lock", folder, "AAAtBA", promises))
		for line := range strings.SplitSeq(command, "\n") {
			require.True(t, drawing.Width(line) <= 76 || strings.Contains(line, folder), "only one value may be wider: %s", line)
		}
		require.Equal(t, result{output: "replay-lock|" + folder + "|AAAtBA|" + promises}, typeLine(t, command), command)
	}
}

// The user's settings take precedence over the fast ones, and benchmarks measure the default build.
func TestBuildSettings(t *testing.T) {
	const unchanged = `^-tags=mine,$`
	for arguments, want := range map[string]string{
		"test":              `^-gcflags=.* -tags=mine,400$`,
		"test GOGC=50":      `^-gcflags=.* -tags=mine,50$`,
		"test FAST_BUILD=0": unchanged,
		"test fast_build=0": unchanged,
		"bench":             unchanged,
		"bench-explore":     unchanged,
	} {
		got := typeLine(t, "unset FAST_BUILD; GOFLAGS=-tags=mine make "+arguments, "test bench bench-explore: ; @echo \"$$GOFLAGS,$$GOGC\"\n")
		require.Regexp(t, want, got.output, arguments)
	}
}

func TestVariablesOfTargetsThatRunOtherPrograms(t *testing.T) {
	const rules = "peers bench: ; @$(read-variables) && echo \"$$RACE|$$SAVE\"\n"
	for line, want := range map[string]string{
		"make peers":                            "|",
		`make peers Race="it's" save=1`:         "it's|1",
		"SAVE=1 make bench":                     "|1",
		"SAVE=1 save=1 make bench SAVE=":        "|",
		"race=overrun make peers RACE=gc-pause": "gc-pause|",

		// These run nothing.
		"make peers RAEC=gc-pause": "", "make peers gc-pause": "", "make bench SAEV=1": "",
	} {
		require.Equal(t, want, typeLine(t, line, rules).output, line)
	}
	require.Contains(t, typeLine(t, "make -n check-tests SLOW_FLAGS=-v PACKAGES=x").output, " -v x")
}

// CI's parts divide the packages of check-tests, including one that no list names. test-redis runs realredis.
func TestEveryPackageIsInOnePart(t *testing.T) {
	const prefix = "redislocklab/simulations/"
	const packages = "PACKAGES := $(addprefix " + prefix + ",beyond internal/judge/intercept internal/cli/lab new internal/simulator/realredis internal/judge/userlock)\n"
	for goal, want := range map[string][]string{
		"check-tests":           {"beyond", "internal/judge/intercept", "internal/cli/lab", "new", "internal/judge/userlock"},
		"check-course-tests":    {"internal/cli/lab"},
		"check-judge-tests":     {"internal/judge/intercept", "internal/judge/userlock"},
		"check-simulator-tests": {"beyond", "new"},
	} {
		var tested []string
		for word := range strings.FieldsSeq(typeLine(t, "make -n "+goal, packages).output) {
			if name, isPackage := strings.CutPrefix(word, prefix); isPackage {
				tested = append(tested, name)
			}
		}
		require.ElementsMatch(t, want, tested, goal)
	}
}

func TestHelpNeedsNoBuild(t *testing.T) {
	for line, want := range map[string]string{
		"make": "Lessons", "make help-more": "Lessons +make diff", "LAB_LANG=zh make help-more": "课程 +make diff", "LAB_LANG=zh make help LAB_LANG=en": "Lessons",
		"lab_lang=zh make help": "Lessons", "LAB_LANG=zh make help lab_lang=en": "Lessons",
		"make help LAB_LANG=ZH": "课程", "make help lab_lang=Zh_CN": "课程", "make help LAB_LANG=zh-cn": "课程", "make help LAB_LANG=cn": "Lessons",
	} {
		require.Regexp(t, "^"+want, typeLine(t, line, "build-lab := false\n").output, line)
	}
}

func TestOpeningLineOfTheTestsHasTheLanguage(t *testing.T) {
	for _, goal := range []string{"test", "test-stages"} {
		const opening = `(?m)^echo '`
		require.Regexp(t, opening+"正在", typeLine(t, "LAB_LANG=zh make -n PACKAGES=x "+goal).output, goal)
		require.Regexp(t, opening+"[A-Z]", typeLine(t, "make -n PACKAGES=x "+goal).output, goal)
	}
}

// make prints its recipes with -n, so they must contain no value, however its name is spelt.
func TestRecipesContainNoValues(t *testing.T) {
	for _, name := range []string{"REDIS_URL", "redis_url", "redis-url", "Redis-URL", "redisurl", "redis.url", "my-own-password", "my.own-password"} {
		for _, goal := range []string{"race", "stage1", "peers", "dance"} {
			line := fmt.Sprintf("make -n %s %s=redis://user:secret@redis.invalid", goal, name)
			got := typeLine(t, line)
			require.Contains(t, got.output, name+"=", line)
			require.NotContains(t, got.output+got.messages, "secret", line)
		}
	}
}

// A shell cannot read a variable with a hyphen in its name, but the value must still reach the lab unchanged.
func TestNamesWithHyphensKeepTheirValues(t *testing.T) {
	const rule = "show: ; @printf '%s\\n' $(typed-variables) | grep -v ^MAKE | LC_ALL=C sort\n"
	got := typeLine(t, `make show a-b_c=1 a_b-c=2 a_b_c=3 java-cp= redis-url="it's  #1 \$\$x *"`, rule)
	require.Equal(t, result{output: "a-b_c=1\na_b-c=2\na_b_c=3\njava-cp=\nredis-url=it's  #1 $x *"}, got)
}

func TestMakeShowsNoPassword(t *testing.T) {
	const url = "redis://user:secret@redis.invalid:6379"
	for _, line := range []string{
		"user:secret@redis.invalid", url, "test " + url, "progress " + url, "dance URL=" + url, "race -n REDIS_URL=" + url, "judge LOCK=" + url,
		"race REDIS_UR=" + url, "race url=" + url, "race REDIS_URL " + url, "race REDIS_URL= " + url, "race REDIS_URL:" + url,
		"race PASSWORD=secret", "race -n password=secret", "hint2 secret",
	} {
		got := typeLine(t, "make "+line)
		require.NotEmpty(t, got.output+got.messages, line)
		require.NotContains(t, got.output+got.messages, "secret", line)
	}
}

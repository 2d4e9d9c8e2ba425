package lab

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations/internal/judge/examine"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/powershell"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/markdown"
)

// Main runs the lab's program with the arguments of its command line, and ends it. The command runs as a test,
// because the controlled clock of testing/synctest needs a *testing.T.
func Main(args []string) {
	examine.Main()
	call, fromMake := commands.ReadMakeCall(args)
	if fromMake {
		args = argumentsFromMake(call)
	}
	args = applySettings(args, os.Stderr)
	commands.RemoveAddressCopies()
	beginsWithOption := len(args) > 0 && strings.HasPrefix(args[0], "-")
	if beginsWithOption || slices.Contains(args, "--help") || slices.Contains(args, "-h") {
		args = []string{"help"}
	}
	os.Args = []string{os.Args[0], "-test.run=.", "-test.timeout=0"}
	out := os.Stdout
	os.Stdout, _ = os.OpenFile(os.DevNull, os.O_WRONLY, 0) // hides what the test runner prints
	all := func(string, string) (bool, error) { return true, nil }
	testing.Main(all, []testing.InternalTest{{Name: "Command", F: func(t *testing.T) {
		status := 0
		// The subtest has cleaned up when t.Run returns. The test runner itself knows only the statuses 0 and 1.
		if !t.Run("run", func(t *testing.T) { status = runCommand(t, args, fromMake, out) }) && status == 0 {
			fmt.Fprintln(os.Stderr, i18n.Text(couldNotRun))
			status = 1
		}
		os.Exit(status)
	}}}, nil, nil)
}

// argumentsFromMake returns the arguments of the command that make asks for. It ends the program after an
// error, and if make only needs the variables.
func argumentsFromMake(call commands.MakeCall) []string {
	call.Typed = applySettings(call.Typed, os.Stderr)
	args, note, err := call.Arguments()
	if err != nil {
		fmt.Fprintln(os.Stderr, explain(err))
		os.Exit(1)
	}
	for line := range strings.Lines(note) {
		fmt.Fprint(os.Stderr, drawing.Fill(markdown.Width, line))
	}
	if code := commands.ForShell(args); code != "" {
		fmt.Println(code)
		os.Exit(0)
	}
	return args
}

// applySettings moves settings such as REDIS_URL from the arguments into the environment, as make does, and returns the
// other arguments. Afterwards LAB_LANG is "zh" or "en", also for the processes that the lab starts.
func applySettings(args []string, notices io.Writer) []string {
	environment, args := commands.Settings(args)
	for name, value := range environment {
		os.Setenv(name, value)
	}
	language := strings.ToLower(os.Getenv("LAB_LANG"))
	i18n.Use(language)
	if language != "" && !strings.HasPrefix(language, i18n.Language()) {
		fmt.Fprintln(notices, "LAB_LANG can be zh, for Chinese, or en. The output is in English.")
	}
	os.Setenv("LAB_LANG", i18n.Language())
	return args
}

// runCommand runs the command of the program, and returns the exit status.
func runCommand(t *testing.T, args []string, fromMake bool, out *os.File) int {
	name := cmp.Or(os.Getenv(commands.CallerVariable), programName(os.Args[0]))
	commands.CallWith(name)
	os.Setenv(commands.CallerVariable, name) // for the process that plays the game on a lock
	working, _ := os.Getwd()                 // without it, folders are relative to the lab's
	lab := &Lab{T: t, Dir: working, In: os.Stdin, Out: out, Notices: os.Stderr, Language: os.Getenv("LAB_LANG"), notesLessons: true}
	lab.fromMake = fromMake
	lab.Hangs = func(sentence string) {
		fmt.Fprintln(os.Stderr, "\n"+sentence)
		os.Exit(1)
	}
	if acceptsEscapeCodes(os.Stderr) {
		lab.Progress = os.Stderr
	}
	err := lab.Run(args, markdown.ForFile(out))
	if status, printed := errors.AsType[exitStatus](err); printed {
		return int(status)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, explain(err))
		return 1
	}
	return 0
}

// builtByGoRun matches the path of a program that go run has built: in a temporary folder, or from the second time on in
// its cache.
var builtByGoRun = regexp.MustCompile(`/go-build.*/exe/|/[0-9a-f]{2}/[0-9a-f]{64}-d/`)

// programName returns how the user can start the program again. started is the first word of its command line, which is
// an absolute path on Windows.
func programName(started string) string {
	if builtByGoRun.MatchString(filepath.ToSlash(started)) {
		return "go run redislocklab/simulations/locklab"
	}
	if filepath.IsAbs(started) {
		name := filepath.Base(started)
		if found, err := exec.LookPath(name); err == nil && found == started {
			return strings.TrimSuffix(name, ".exe")
		}
		if working, err := os.Getwd(); err == nil && working == filepath.Dir(started) {
			started = "./" + name
		}
	}
	if powershell.InUse {
		return powershell.Program(started)
	}
	if strings.Contains(started, " ") {
		return `"` + started + `"`
	}
	return started
}

// usage returns the program's help. On Windows, where the manual builds lab.exe, it names the program as it was started.
func usage() string {
	if name := os.Getenv(commands.CallerVariable); powershell.InUse && name != "" && name != "make" {
		return commands.Usage(name)
	}
	return commands.Usage("locklab")
}

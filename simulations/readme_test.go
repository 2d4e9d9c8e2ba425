package simulations

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadmeShowsTheResultsOfThePlainTests(t *testing.T) {
	const tests = "TestMisdelete|TestGCPause"
	program, err := os.Executable()
	require.NoError(t, err)
	command := exec.Command(program, "-test.v", "-test.run", tests)
	command.Env = append(os.Environ(), "EXPECT=safe")
	output, err := command.Output()
	require.Error(t, err, "the early stages fail")

	results := regexp.MustCompile(`(?m)^ *--- \w+: \S+`).FindAllString(string(output), -1)
	want := "$ EXPECT=safe go test -v -run '" + tests + "' ./simulations\n" + strings.Join(results, "\n") + "\n```"
	for _, page := range []string{"../README.md", "../README.zh-CN.md"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		require.Contains(t, string(text), want, page)
	}
}

package lab

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
)

var update = flag.Bool("update", false, "write the golden files in testdata instead of comparing with them")

// requireGolden requires that a text is that of testdata/NAME.golden. After an intended change, this rewrites the files:
//
//	go test ./simulations/lab -run TestName -update
func requireGolden(t *testing.T, name, text string) {
	t.Helper()
	file := filepath.Join("testdata", name+".golden")
	if *update {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err, "go test -update writes it")
	require.Equal(t, strings.ReplaceAll(string(want), "\r\n", "\n"), text, "%s: go test -update accepts the change", file)
}

// The golden files have the wording of these commands, so that other tests need not quote it.
func TestOutput(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, lab testLab) {
		text := ""
		for _, c := range []struct {
			line string
			end  error
		}{
			{"race", nil},
			{"race gc-pause 2", exitStatus(1)},
			{"race partition 5", nil},
			{"race failover quorum", nil},
			{"race handoff 3", nil},
			{"race node-down 3", nil},
			{"explore 2", exitStatus(1)},
			{"explore 3", nil},
			{"replay 2 AAtB", nil},
		} {
			output := lab.run(c.end, strings.Fields(c.line)...)
			if i18n.Chinese() {
				require.NotRegexp(t, englishSentence, output, c.line)
			}
			text += "$ " + c.line + "\n" + output + "\n"
		}
		requireGolden(t, "commands."+lab.Language, text)
	})
}

// englishSentence does not match names, commands and replies, which stay in Chinese output.
var englishSentence = regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`)

package lab

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/golden"
	"redislocklab/simulations/internal/support/i18n"
)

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
		golden.Require(t, "commands."+lab.Language, text)
	})
}

// englishSentence does not match names, commands and replies, which stay in Chinese output.
var englishSentence = regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`)

package lab

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/i18n"
)

var englishSentence = regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`)

// With LAB_LANG=zh, no sentence is left in English. Names, commands and replies stay.
func TestOutputIsChinese(t *testing.T) {
	t.Cleanup(func() { i18n.Use("") })
	for _, command := range []string{"race  ", "race gc-pause 2", "race partition 5", "race failover quorum", "explore 2", "explore 3", "replay 2 AAtB"} {
		lab := newLab(t)
		lab.Language = "zh_CN.UTF-8"
		var output strings.Builder
		lab.Out = &output
		if err := lab.Run(strings.Split(command, " "), false); !errors.As(err, new(exitStatus)) {
			require.NoError(t, err)
		}
		require.NotEmpty(t, output.String())
		require.NotRegexp(t, englishSentence, output.String(), command)
	}
}

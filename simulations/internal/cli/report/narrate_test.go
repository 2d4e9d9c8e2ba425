package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/drawing"
)

// A client's own PUBLISH leaves a gap after the release, and a script's doesn't.
func TestSentenceSaysWhetherAScriptOrTheClientPublishes(t *testing.T) {
	defer i18n.Use("")
	publish := trace.Command{Name: "publish", Args: []string{"free", ""}, Reply: trace.Reply{Text: "1"}}
	for language, words := range map[string]struct{ script, sends string }{"en": {"script", "sends"}, "zh": {"脚本", "发送"}} {
		i18n.Use(language)
		for _, node := range []string{"", "2"} {
			sentence := func(kind trace.Kind) string {
				return clause(drawing.Steps(trace.Trace{{Kind: kind, Actor: "A", Command: publish, Node: node}})[0])
			}
			require.Regexp(t, `^A.*`+words.script+`.*PUBLISH[^@]*$`, sentence(trace.Published))
			require.NotContains(t, sentence(trace.Published), words.sends)
			require.Contains(t, sentence(trace.Carried), words.sends)
			require.NotContains(t, sentence(trace.Carried), words.script)
		}
	}
}

package peers

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/translate"
)

func TestOutputIsTranslated(t *testing.T) {
	isTranslated := func(text string) { require.NotEqual(t, text, translate.InChinese(text), "missing in Chinese") }
	for _, l := range limitations {
		isTranslated(l.reason)
	}
	for _, g := range groups() {
		isTranslated(g.title)
		isTranslated(g.about)
		for _, n := range slices.Concat(verdictLegend, g.legend, g.findings, g.features.notes) {
			isTranslated(n.text)
		}
	}
	for _, l := range []*language{java, python, node} {
		isTranslated(l.needs)
	}
}

package bench

import (
	"os"
	"slices"
	"strings"

	"redislocklab/simulations/peers"
	"redislocklab/simulations/translate"
)

// save writes the tables and the chart into simulations/docs, in English and in Chinese.
func (r results) save() error {
	for block, write := range map[string]func() string{
		"machine": r.machineList,
		"alone":   r.aloneTable().Markdown,
		"handoff": r.extremes().handoffTable().Markdown,
		"held":    r.heldTable().Markdown,
	} {
		if err := peers.Save("performance", block, write); err != nil {
			return err
		}
	}
	defer translate.Use(translate.Language())
	for language, file := range map[string]string{"en": "costs.svg", "zh": "costs.zh-CN.svg"} {
		translate.Use(language)
		if err := os.WriteFile("../docs/"+file, []byte(r.chart()), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// machineList returns the machine and the versions as a list in Markdown.
func (r results) machineList() string {
	return translate.Lines("- " + strings.Join(machine(r.redis), "\n- ") + "\n")
}

// extremes returns the results with only the handoffs of the fewest and the most waiters. The chart shows the others.
func (r results) extremes() results {
	fewest, most := r.handoffs[0].waiters, r.handoffs[len(r.handoffs)-1].waiters
	r.handoffs = slices.DeleteFunc(slices.Clone(r.handoffs), func(h handoff) bool { return h.waiters != fewest && h.waiters != most })
	return r
}

package races

import (
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
)

// If the owner token belongs to the process, or is in a package variable, the late Unlock of one lock object releases the
// lock of another one.
var oneProcess = Race{
	Scenario: world.Scenario{
		Name:  "one-process",
		What:  i18n.Mark("two goroutines each have a lock object"),
		About: oracle.OwnerOnly,
	},
	OneProcess: true,
	Solution:   "2",
	Calls:      "Seq:a1.try,cut,a2.try,a1.unlock",
}

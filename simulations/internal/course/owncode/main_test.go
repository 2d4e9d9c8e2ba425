package owncode

import (
	"flag"
	"testing"

	"redislocklab/simulations/internal/support/testlevel"
)

// Readers copy the lesson's tests, so those cannot call testlevel.Long. This function leaves the two slow ones out of the
// quick level instead, unless the command line selects tests itself.
func TestMain(m *testing.M) {
	flag.Parse()
	run, skip := flag.Lookup("test.run").Value, flag.Lookup("test.skip").Value
	if !testlevel.IsLong() && run.String() == "" && skip.String() == "" {
		_ = skip.Set("TestNoMessageIsLost|TestOppositeTransfers")
	}
	m.Run()
}

package appcheck

import (
	"runtime/debug"
	"testing"
)

// Explorations allocate a lot and keep little, so these tests collect garbage
// less often. make does the same with GOGC, but a plain go test does not.
func TestMain(m *testing.M) {
	debug.SetGCPercent(400)
	m.Run()
}

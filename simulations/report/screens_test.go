package report_test

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

var screens = flag.String("screens", "", "the folder for the screenshots of TestScreens")

// TestScreens takes screenshots of the page:
//
//	go test -tags long ./simulations/report -run TestScreens -args -screens /tmp/screens
func TestScreens(t *testing.T) {
	if *screens == "" {
		t.Skip("it needs a folder: -args -screens FOLDER")
	}
	require.NoError(t, os.MkdirAll(*screens, 0o755))
	c, file, _ := startLab(t)
	const gcPause = "race=gc-pause&lock=stage2_owner_token"
	for _, screen := range []struct {
		name, scheme, address string
		width                 int
	}{
		{"start", "light", "", 1280},
		{"start-dark", "dark", "", 1280},
		{"start-all", "light", "", 1280},
		{"start-360-all", "light", "", 360},
		{"lesson1", "light", "race=crash-before-expire&lock=article2/setnx-expire&beside=stage1_setnx", 1280},
		{"lesson2", "light", "race=misdelete&lock=stage1_setnx&beside=stage2_owner_token", 1280},
		{"lesson4", "light", "race=wait-budget&lock=article3/block-budget&beside=stage4_blocking", 1280},
		{"lesson5", "dark", "race=overrun&lock=stage4_blocking&beside=stage5_renewal", 1280},
		{"step", "light", gcPause + "&beside=stage3_lua&step=4", 1280},
		{"single", "light", gcPause, 1280},
		{"single-360", "dark", gcPause + "&step=6", 360},
		{"shop", "light", "shop", 1280},
		{"shop-run-all", "light", shopPause, 1280},
		{"shop-beside-all", "dark", shopPause + "&beside=token&step=11", 1280},
		{"shop-360-all", "dark", "case=crash&handler=script", 360},
		{"old-360", "light", "race=misdelete&lock=stage5_renewal&step=14", 360},
		{"wrong", "light", gcPause + "x", 1280},
		{"quorum", "light", "race=restart-empty&lock=quorum&step=12", 1280},
		{"schedule", "light", "schedule=AAAtBA&lock=stage2_owner_token&step=8", 1280},
	} {
		c.setScreen(screen.width, screen.scheme)
		c.open(file, screen.address)
		c.screenshot(filepath.Join(*screens, screen.name+".png"))
	}
	require.Empty(t, c.console)
}

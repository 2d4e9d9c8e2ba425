package report_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// axeVersion is the release of axe-core, which finds accessibility problems.
const axeVersion = "4.14.1"

// axeScript returns the source of axe-core. npm downloads it once, into .build.
func axeScript(t *testing.T) string {
	folder := filepath.Join("..", "..", ".build", "axe-core-"+axeVersion)
	file := filepath.Join(folder, "package", "axe.min.js")
	if _, err := os.Stat(file); err != nil {
		require.NoError(t, os.MkdirAll(folder, 0o755))
		fetch := exec.Command("npm", "pack", "--silent", "axe-core@"+axeVersion)
		fetch.Dir = folder
		if output, err := fetch.CombinedOutput(); err != nil {
			require.Empty(t, os.Getenv("REQUIRE_CHROMIUM"), "npm cannot download axe-core: %v\n%s", err, output)
			t.Skipf("not checked with axe-core, which npm cannot download: %v\n%s", err, output)
		}
		unpack := exec.Command("tar", "-xzf", "axe-core-"+axeVersion+".tgz", "package/axe.min.js")
		unpack.Dir = folder
		require.NoError(t, unpack.Run())
	}
	code, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(code)
}

// axe-core finds no problem, with light and dark colours, on narrow and wide screens. No page is wider than
// the screen.
func TestAccessibility(t *testing.T) {
	c, file, _ := startLab(t)
	code := axeScript(t)
	const gcPause = "race=gc-pause&lock=stage2_owner_token"
	for _, address := range []string{"", gcPause + "&step=9", gcPause + "&beside=stage3_lua&step=9", gcPause + "x", shopPause, shopPause + "&beside=token&step=5"} {
		c.open(file, address)
		run[any](c, "%s; undefined", code)
		run[any](c, `document.querySelectorAll('[hidden]').forEach(element => element.remove())`) // they make axe-core slow
		for _, scheme := range []string{"light", "dark"} {
			for _, width := range []int{360, 1280} {
				c.setScreen(width, scheme)
				require.LessOrEqual(t, run[int](c, `document.documentElement.scrollWidth`), width, address)
				violations := run[[]string](c, `axe.run({ resultTypes: ['violations'] }).then(result => result.violations.flatMap(rule => rule.nodes.map(node => rule.id + ': ' + node.html)))`)
				require.Empty(t, violations, "%s, %s, %d", address, scheme, width)
			}
		}
	}
	require.Empty(t, c.console)
}

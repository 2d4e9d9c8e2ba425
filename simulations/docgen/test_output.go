package docgen

import (
	"fmt"
	"os/exec"
	"strings"

	"redislocklab/simulations/markdown"
	"redislocklab/simulations/translate"
)

// testOutput runs a test and returns what it logs: args are its folder and its name.
func (g *Generator) testOutput(args []string) (string, error) {
	folder, test := args[0], args[1]
	run := exec.Command("go", "test", "-count=1", "-v", "-run", "^"+test+"$", folder)
	run.Dir = g.Root
	run.Env = append(run.Environ(), "LAB_LANG="+translate.Language())
	out, err := run.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", test, err, out)
	}
	text := ""
	for line := range strings.Lines(string(out)) {
		if logged, found := strings.CutPrefix(line, "    "); found && !strings.HasPrefix(logged, "--- ") {
			text += strings.TrimRight(logged, " \n") + "\n"
		}
	}
	if strings.TrimSpace(text) == "" {
		return "", fmt.Errorf("%s prints nothing", test)
	}
	return markdown.Fence("text", strings.Trim(text, "\n")+"\n"), nil
}

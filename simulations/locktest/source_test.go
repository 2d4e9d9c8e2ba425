package locktest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// Wherever the user puts a copy of stage 5, the timeline shows each step at the
// line whose comment names it. A lock that the user has written keeps its lines.
func TestLinesWithACopiedLock(t *testing.T) {
	testlevel.Long(t)
	if runtime.GOOS == "windows" {
		t.Skip("needs sh")
	}
	stage, err := filepath.Abs("../../stage5_renewal")
	require.NoError(t, err)
	run := newModule(t, "copied")
	require.Empty(t, run("sh", "-c", `mkdir renewal && cp "$0"/*.go "$0"/*.lua renewal && rm renewal/*_test.go && cp renewal/*.lua . &&
		for file in renewal/*.go; do sed 's/^package renewal/package shop/' "$file" > "${file#*/}"; done`, stage))
	output := run("go", "test", "-mod=mod", "-vet=off", "./...")

	for _, file := range []string{"shop.go", "shop_test.go", "service/service.go", "endtoend/refund_test.go", "own/lock.go"} {
		source, err := os.ReadFile(filepath.Join("testdata", "copied", file))
		require.NoError(t, err)
		for i, line := range strings.Split(string(source), "\n") {
			_, steps, found := strings.Cut(strings.TrimSpace(line), " // ")
			if !found {
				continue
			}
			for step := range strings.SplitSeq(steps, ", ") {
				row := regexp.MustCompile(` A ` + regexp.QuoteMeta(step) + ` .* (\S+)\n`).FindStringSubmatch(output)
				require.NotNil(t, row, "%s is missing in:\n%s", step, output)
				assert.Equal(t, fmt.Sprint(filepath.Base(file), ":", i+1), row[1], step)
			}
		}
	}
}

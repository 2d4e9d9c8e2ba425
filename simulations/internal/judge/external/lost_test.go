package external_test

import (
	"fmt"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
)

// Each watchdog reports a failed renewal and then releases the lock, which passes only if the adapter offers "lost".
func TestAdaptersPassALossOnOnceTheirLinesAreUncommented(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	realredis.Start(t) // skips the test if it is not installed
	var all sync.WaitGroup
	defer all.Wait()
	for _, language := range []struct {
		command, extension   string
		folder               func(*testing.T, string) string
		reports, uncommented map[string]string
	}{
		{"python3", ".py", external.PythonFolder, map[string]string{
			"    def acquire(": "        self.lost = threading.Event()\n\n    def acquire(",
			`self.client.eval(OWN + "return redis.call('PEXPIRE'`: `try: self.client.eval(OWN + "return redis.call('PEXPIRE'`,
			"    def release(": "            except Exception: self.lost.set(); self.release()\n\n    def release(",
		}, map[string]string{"# result": "result", "# elif": "elif", "#     result": "    result"}},
		{"node", ".mjs", external.NodeFolder, map[string]string{
			`token = "";`:   `token = ""; loss = new AbortController(); signal = this.loss.signal;`,
			"renewal), ttl": "renewal).catch(() => { this.loss.abort(); return this.release(); }), ttl",
		}, map[string]string{"// else if": "else if", "// if (call": "if (call"}},
	} {
		for _, want := range []verdict.Verdict{verdict.Broken, verdict.Holds} {
			all.Go(func() {
				t.Run(fmt.Sprint(language.command, " ", want), func(t *testing.T) {
					lock, adapter := "lock"+language.extension, "adapter"+language.extension
					folder := language.folder(t, "testdata/watchdog/"+lock)
					for old, reports := range language.reports {
						replaceIn(t, filepath.Join(folder, lock), old, reports)
					}
					if want == verdict.Holds {
						for comment, code := range language.uncommented {
							replaceIn(t, filepath.Join(folder, adapter), comment, code)
						}
					}
					program := language.command + " " + adapter
					c, _ := judge(t, userlock.Lock{Program: program, Dir: folder, Race: races.RenewalGivesUp.Name})
					require.Equal(t, want, c.Verdict, c.Last().Story)
				})
			})
		}
	}
}

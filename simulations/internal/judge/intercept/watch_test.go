package intercept

import (
	"testing"
	"time"

	"redislocklab/simulations/internal/judge/childreport"

	"github.com/stretchr/testify/require"
)

func TestWatcher(t *testing.T) {
	const patience = 3 * time.Second
	computes := func(inLock bool) func(look int) sight {
		return func(look int) sight {
			return sight{cpu: time.Duration(look) * watchInterval, inLock: func() bool { return inLock }}
		}
	}
	for name, test := range map[string]struct {
		at   func(look int) sight
		want childreport.Kind
	}{
		"a loop without end in the lock":     {computes(true), childreport.Stuck},
		"the judge computes for a long time": {computes(false), ""},
		"progress": {func(look int) sight {
			s := computes(true)(look)
			s.heart = int64(look / 50)
			return s
		}, ""},
		"no CPU time, because of other programs": {func(int) sight { return sight{inLock: func() bool { return true }} }, ""},
		"every goroutine waits":                  {func(int) sight { return sight{idle: true, inLock: func() bool { return false }} }, childreport.Stuck},
		"goroutines wait now and then":           {func(look int) sight { return sight{idle: look%100 > 0, inLock: func() bool { return false }} }, ""},
		"the lock uses more and more memory": {func(look int) sight {
			return sight{heap: uint64(look) << 26, inLock: func() bool { return true }}
		}, childreport.OutOfMemory},
		"the judge remembers more and more states": {func(look int) sight {
			return sight{heart: int64(look), heap: uint64(look) << 26, inLock: func() bool { return true }}
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w, line := watcher{patience: patience}, childreport.Kind("")
			for look := 0; look < 1000 && line == ""; look++ {
				line = w.check(test.at(look))
			}
			require.Equal(t, test.want, line)
		})
	}
}

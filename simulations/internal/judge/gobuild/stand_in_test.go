package gobuild

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// A random delay is fixed, so that runs repeat. A random token stays random.
func TestFixRandomDelays(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	const code = `package lock

import (
	"math/rand"
	v2 "math/rand/v2"
	"time"
)

func _(d time.Duration, r *rand.Rand) {
	time.Sleep(time.Duration(50+rand.Intn(100)) * time.Millisecond)
	time.Sleep(d/2 + time.Duration(r.Int63n(int64(d))))
	time.Sleep(v2.N(d))
	time.Sleep(time.Duration(rand.Float64() * float64(d)))
	jitter := rand.Intn(100)
	time.Sleep(time.Duration(jitter))
	token := rand.Intn(1000)
	println(token)
}
`
	dir := lockFolder(t, map[string]string{"more.go": code})
	lab, err := filepath.Abs(root)
	require.NoError(t, err)
	env, err := Lock{Root: lab, Folder: dir}.buildEnv(t.Context(), t.TempDir())
	require.NoError(t, err)
	packages := packagesOf(t, env)
	for i, file := range packages.lock.files {
		if packages.lock.GoFiles[i] != "more.go" {
			continue
		}
		source := &source{original: code, set: packages.set}
		packages.lock.fixRandomDelays(source, file)
		require.Equal(t, strings.NewReplacer(
			"50+rand.Intn", "50+judged_.Largest(rand.Intn)",
			"r.Int63n", "judged_.Largest(r.Int63n)",
			"v2.N", "judged_.Largest(v2.N[judged_.Duration])",
			"rand.Float64", "judged_.LargestFraction(rand.Float64)",
			"jitter := rand.Intn", "jitter := judged_.Largest(rand.Intn)",
		).Replace(code), source.edited(nil))
		return
	}
	require.Fail(t, "no file more.go")
}

package gobuild

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// A package is rebuilt for each process if its variables can differ between processes.
func TestFindState(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	var judge *judgePackages
	for declaration, perProcess := range map[string]bool{
		`var errTaken = errors.New("taken")`:                                 false,
		`var errTaken = errors.New("taken"); func init() { errTaken = nil }`: true,
		`var script = redis.NewScript("return 1")`:                           false,
		`var prefix, retries = "lock:" + suffix, 3; var suffix = "s"`:        false,
		`var retries = 3; func next() { retries-- }`:                         true,
		`var retries = 3; var pointer = &retries`:                            true,
		`var token = rand.Text()`:                                            true,
		`var token = func() string { return rand.Text() }()`:                 true,
		`var makeToken = func() string { return rand.Text() }`:               false,
		`var makeToken = rand.Text`:                                          false,
		`var name = token; var token = rand.Text()`:                          true,
		`var held = map[string]bool{}`:                                       true,
		`var mu sync.Mutex`:                                                  true,
		`var over = func() context.Context { ctx, end := context.WithCancel(context.Background()); end(); return ctx }()`: false,
		`var _ = rand.Text()`:                                             false,
		`func owner() int { return os.Getpid() }`:                         true,
		"//go:embed lock.go\nvar source string":                           false,
		`type count int; func (c *count) next() { *c++ }; var last count`: true,
	} {
		dir := lockFolder(t, map[string]string{"more.go": "package lock\n\nimport (\n\t\"context\"\n\t\"crypto/rand\"\n\t_ \"embed\"\n\t\"errors\"\n\t\"os\"\n\t\"sync\"\n\n\t\"github.com/redis/go-redis/v9\"\n)\n\n" +
			declaration + "\n\nfunc _(sync.Locker, context.Context, *redis.Script) { _, _, _ = rand.Text, errors.New, os.Exit }\n"})
		lab, err := filepath.Abs(root)
		require.NoError(t, err)
		env, err := Lock{Root: lab, Folder: dir}.buildEnv(t.Context(), t.TempDir())
		require.NoError(t, err)
		if judge == nil {
			judge, err = env.judgePackages(t.Context())
			require.NoError(t, err)
		}
		packages, err := env.packages(t.Context(), judge, 0)
		require.NoError(t, err)
		packages.findState()
		require.Equal(t, perProcess, packages.lock.perProcess, declaration)
	}
}

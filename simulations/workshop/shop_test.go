package workshop

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/shopcheck"
	"redislocklab/simulations/internal/testlevel"
	"redislocklab/simulations/userlock"
	"redislocklab/simulations/verdict"
)

// handlerAnswer is a reader's possible answer to an exercise of the shop.
type handlerAnswer struct {
	exercise int
	name     string
	body     string // of Buy
	failsIn  string // the situation
	message  string // part of why it fails; "": it passes
}

// files returns a package with the body, and with the imports and variables that it uses.
func (a handlerAnswer) files(t *testing.T) userlock.Files {
	guarded := ""
	if shop, _ := shopcheck.ExerciseIn(a.find(t).Folder); shop.Guarded {
		guarded = "Guarded"
	}
	code := fmt.Sprintf(`const ttl = 10 * time.Second
		type Tx = shop.%[1]sTx
		func Buy(ctx context.Context, client *redis.Client, db shop.%[1]sDB, order shop.Order) error { %s }
		`, guarded, a.body)
	if strings.Contains(code, "mu.") || strings.Contains(code, "busy.") {
		code += "var mu sync.Mutex\nvar busy atomic.Bool\n"
	}
	var imports []string
	for name, path := range map[string]string{
		"context": "context", "errors": "errors", "os": "os", "time": "time", "sync": "sync", "atomic": "sync/atomic",
		"rand": "math/rand/v2", "redis": "github.com/redis/go-redis/v9", "shop": "redislocklab/simulations/shop",
		"setnx": "redislocklab/stage1_setnx", "ownertoken": "redislocklab/stage2_owner_token", "lua": "redislocklab/stage3_lua",
		"blocking": "redislocklab/stage4_blocking", "renewal": "redislocklab/stage5_renewal",
	} {
		if strings.Contains(code, name+".") {
			imports = append(imports, fmt.Sprintf("import %q\n", path))
		}
	}
	slices.Sort(imports)
	return userlock.Files{shopcheck.HandlerFile: []byte("package exercise\n" + strings.Join(imports, "") + code)}
}

func (a handlerAnswer) find(t *testing.T) Exercise {
	e, err := Find(fmt.Sprint(a.exercise))
	require.NoError(t, err)
	return e
}

func TestShopAnswers(t *testing.T) {
	testlevel.Normal(t)
	all := slices.Concat(crashingHandlers, correctHandlers, wrongHandlers)
	if !testlevel.IsLong() { // one wrong answer stands for all
		all = slices.Concat(correctHandlers, wrongHandlers[:1])
	}
	var locks []userlock.Lock
	for _, a := range all {
		locks = append(locks, a.find(t).Lock(Request{Files: a.files(t)}))
	}
	together, err := userlock.BuildTogether(t.Context(), root, locks)
	require.NoError(t, err)
	t.Cleanup(together.Remove)
	for _, a := range all {
		t.Run(fmt.Sprintf("exercise %d/%s", a.exercise, a.name), func(t *testing.T) {
			t.Parallel()
			request := Request{Files: a.files(t), Together: together}
			judged, err := a.find(t).Run(t.Context(), root, request)
			require.NoError(t, err)
			last := judged.Last()
			message := judged.Compiler + judged.Crash + judged.Reason + last.Reason + last.Message
			require.Equal(t, a.message == "", judged.Done(), "%s: %s", last.Step, message)
			if judged.Done() {
				return
			}
			require.Equal(t, a.failsIn, last.Step, message)
			require.Contains(t, message, a.message)

			if request.Schedule = last.Replay(); request.Schedule != "" {
				again, err := a.find(t).Run(t.Context(), root, request)
				require.NoError(t, err)
				require.Equal(t, last.Sentence(), again.Last().Sentence(), request.Schedule)
			}
		})
	}
}

func TestShopTasksStateWhatIsChecked(t *testing.T) {
	for _, e := range All() {
		shop, found := shopcheck.ExerciseIn(e.Folder)
		if !found || shop.Own != nil {
			continue
		}
		text, err := e.Task(root)
		require.NoError(t, err)
		for words, checked := range map[string]bool{
			"Never oversell": true, "Release your own locks, and no others": true, "Serve a buyer": true, "After a crash": true,
			"at most one ticket": shop.OnePerBuyer, "any time": shop.Guarded, "3 seconds": !shop.Guarded,
			"A commit can": shop.Guarded,
		} {
			require.Equal(t, checked, strings.Contains(text, words), "exercise %d: %s", e.Number, words)
		}
	}
}

// Programs build an Exercise or a userlock.Lock from its exported fields.
func TestFolderAloneMakesAHandler(t *testing.T) {
	for _, e := range All() {
		bare := Exercise{Folder: e.Folder}
		isHandler := strings.HasPrefix(e.Folder, "simulations/shop/")
		require.Equal(t, isHandler, bare.Lock(Request{}).Constructor == "Buy", e.Folder)
		require.Equal(t, isHandler, bare.File() == shopcheck.HandlerFile, e.Folder)
		require.NoError(t, bare.Check(Request{Race: e.Race}), e.Folder)
	}
}

func TestFolderAloneSelectsTheSituations(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	e, err := Find("14") // its database and its situations are not the basic ones
	require.NoError(t, err)
	starter, err := e.Starter(root)
	require.NoError(t, err)
	judged, err := userlock.Lock{Folder: e.Folder, Constructor: "Buy", Files: starter}.Run(t.Context(), root, nil)
	require.NoError(t, err)
	require.Equal(t, e.Race, judged.Last().Step, judged.Last().Reason)
	require.Equal(t, verdict.Broken, judged.Last().Verdict)
}

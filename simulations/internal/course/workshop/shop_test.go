package workshop

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/testlevel"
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
func (a handlerAnswer) files(t *testing.T) findings.Files {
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
	return findings.Files{shopcheck.HandlerFile: []byte("package exercise\n" + strings.Join(imports, "") + code)}
}

func (a handlerAnswer) find(t *testing.T) Exercise {
	e, err := Find(fmt.Sprint(a.exercise))
	require.NoError(t, err)
	return e
}

func TestShopAnswers(t *testing.T) {
	testlevel.Long(t)
	all := slices.Concat(crashingHandlers, correctHandlers, wrongHandlers, handlersThatBreakOneRule())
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
			unwrapped := strings.Join(strings.Fields(message), " ")
			require.Contains(t, unwrapped, a.message)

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

// Parts of the body of Buy.
const (
	orReturn    = "; if err != nil { return err }\n"
	tryStock    = `lock := lua.New(client, "stock"); taken, err := lock.TryLock(ctx, ttl)` + "\n"
	orBusy      = "if err != nil || !taken { return shop.ErrBusy }\n"
	unlockLater = "defer lock.Unlock(ctx)\n"
	stage3Lock  = "{" + tryStock + orBusy + unlockLater + "}\n"
	stage5Lock  = `lock := renewal.New(client, "stock"); if err := lock.Lock(ctx, ttl); err != nil { return err }; ` + unlockLater
	pollingLock = `lock := lua.New(client, "stock")
		for { if taken, _ := lock.TryLock(ctx, ttl); taken { break }; time.Sleep(50 * time.Millisecond) }
		` + unlockLater
	lockWithoutTTL   = `if !client.SetNX(ctx, "lock", 1, 0).Val() { return shop.ErrBusy }; defer client.Del(ctx, "lock")` + "\n"
	lockWithDeadline = `if client.Eval(ctx, "if tonumber(redis.call('GET', KEYS[1]) or 0) > tonumber(ARGV[1]) then return 0 end " +
		"redis.call('SET', KEYS[1], ARGV[1] + 10) return 1", []string{"lock"}, time.Now().Unix()).Val() != int64(1) { return shop.ErrBusy }
		defer client.Del(ctx, "lock")` + "\n"

	orSoldOut  = "if stock == 0 { return shop.ErrSoldOut }\n"
	readStock  = "stock, err := db.Stock(ctx)" + orReturn + orSoldOut
	checkBuyer = "if has, err := db.HasTicket(ctx, order.Buyer); has || err != nil { return shop.ErrHasTicket }\n"
	addTicket  = "return tx.AddTicket(ctx, order.Buyer)\n"
	writeSale  = "err = tx.SetStock(ctx, stock-1)" + orReturn + addTicket
	decrement  = "if ok, _ := tx.DecrementStock(ctx); !ok { return shop.ErrSoldOut }\n"
	sell       = "return shop.Sell(ctx, db, order)\n"

	oversold  = "2 tickets sold, but there was only 1"
	twoForAnn = "Ann has 2 tickets"

	notItsLock = "deleted or changed lock:{stock}"
)

// inTx uses the type Tx, which handlerAnswer.files declares.
func inTx(body string) string {
	return "return db.Transaction(ctx, func(tx Tx) error {\n" + body + "})\n"
}

func swap(code, old, with string) string { return strings.ReplaceAll(code, old, with) }

var (
	stage4Lock = swap(stage5Lock, "renewal", "blocking")
	buyerLock  = swap(stage3Lock, `"stock"`, "order.Buyer")
	plainSale  = readStock + inTx(writeSale)
)

var correctHandlers = []handlerAnswer{
	{9, "checks twice", readStock + stage3Lock + sell, "", ""},
	{9, "waits with stage 4", stage4Lock + sell, "", ""},
	{9, "uses stage 1", swap(stage3Lock, "lua", "setnx") + sell, "", ""},
	{9, "uses stage 2", swap(stage3Lock, "lua", "ownertoken") + sell, "", ""},
	{10, "locks outside", stage5Lock + sell, "", ""},
	{10, "only unlocks outside", `lock := lua.New(client, "stock"); ` + unlockLater +
		inTx("taken, err := lock.TryLock(ctx, ttl)\n"+orBusy+readStock+writeSale), "", ""},
	{11, "locks the buyer and the stock", buyerLock + checkBuyer + stage3Lock + sell, "", ""},
	{11, "adds a mutex", "mu.Lock(); defer mu.Unlock()\n" + stage4Lock + checkBuyer + sell, "", ""},
	{11, "has just enough time", timeout("4*time.Second") + swap(buyerLock, "ttl", "3*time.Second") + checkBuyer + stage3Lock + sell, "", ""},
	{11, "has the longest TTL", swap(buyerLock+checkBuyer+stage5Lock, "ttl", "time.Minute") + sell, "", ""},
	{12, "polls", pollingLock + sell, "", ""},
	{12, "polls fast", swap(pollingLock, "50", "10") + sell, "", ""},
	{12, "polls at random times", swap(pollingLock, "50", "time.Duration(rand.IntN(200))") + sell, "", ""},
	{12, "reports an error of Unlock", tryStock + orBusy + "return errors.Join(shop.Sell(ctx, db, order), lock.Unlock(ctx))", "", ""},
	{13, "limits its wait", "wait, cancel := context.WithTimeout(ctx, time.Second); defer cancel()\n" +
		swap(stage5Lock, "Lock(ctx", "Lock(wait") + checkBuyer + sell, "", ""},
	{13, "takes two different locks", "{" + swap(stage5Lock, `"stock"`, "order.Buyer") + "}\n" + checkBuyer + stage5Lock + sell, "", ""},
	{14, "needs no lock", inTx(decrement + addTicket), "", ""},
	{14, "uses stage 1", swap(stage3Lock, "lua", "setnx") + inTx(decrement+addTicket), "", ""},
	{14, "polls", pollingLock + inTx(decrement+addTicket), "", ""},
	{14, "reports an error of Unlock", tryStock + orBusy + "return errors.Join(shop.SellWithConditionalUpdate(ctx, db, order), lock.Unlock(ctx))", "", ""},
	{14, "checks a version", stage5Lock + "ctx = lock.Context(); stock, version, err := db.StockWithVersion(ctx)" + orReturn + orSoldOut +
		inTx("if ok, _ := tx.SetStockIfVersion(ctx, stock-1, version); !ok { return shop.ErrBusy }\n"+addTicket), "", ""},
	{14, "fences reads and writes", "return shop.SellWithToken(ctx, client, db, order)", "", ""},
}

var wrongHandlers = []handlerAnswer{
	{9, "reads again without a check", readStock + stage3Lock + "stock, _ = db.Stock(ctx)\n" + inTx(writeSale), "last-ticket", oversold},
	{9, "checks again, but writes the old stock", readStock + stage3Lock + "{" + readStock + "}\n" + inTx(writeSale), "two-tickets", "from 2 to 1"},
	{9, "uses a mutex", "mu.Lock(); defer mu.Unlock()\n" + sell, "last-ticket", oversold},
	{9, "uses an atomic", "if busy.Swap(true) { return shop.ErrBusy }\n" + sell, "last-ticket", oversold},
	{9, "never sells", "return shop.ErrSoldOut", "one-buyer", "0 of 1 requests"},
	{9, "stores nothing", "return nil", "one-buyer", "not stored"},
	{10, "has no transaction", stage3Lock + "tx := db\n" + readStock + writeSale, "crash", "the stock went"},
	{10, "never unlocks", swap(stage4Lock, unlockLater, "") + sell, "one-buyer", "still locked"},
	{10, "unlocks only after a sale", tryStock + orBusy + "err = shop.Sell(ctx, db, order)" + orReturn + "return lock.Unlock(ctx)", "in-turn", "still locked"},
	{10, "unlocks in a goroutine", inTx(tryStock + orBusy + "defer func() { go lock.Unlock(ctx) }()\n" + readStock + writeSale), "last-ticket", oversold},
	{11, "locks the buyer", buyerLock + checkBuyer + sell, "last-ticket", oversold},
	{11, "checks before it locks", checkBuyer + stage3Lock + sell, "double-click", twoForAnn},
	{11, "relies on the lock alone", stage3Lock + sell, "second-visit", twoForAnn},
	{12, "goes on after an error", tryStock + "if err == nil && !taken { return shop.ErrBusy }\n" + unlockLater + sell, "redis-error", oversold},
	{12, "returns a nil error", tryStock + swap(orBusy, "shop.ErrBusy", "err") + unlockLater + sell, "last-ticket", "not stored"},
	{12, "goes on after ten attempts", swap(pollingLock, "for {", "for range 10 {") + sell, "slow", "3 tickets sold"},
	{12, "deletes the key after a refusal", `defer client.Del(ctx, "lock:{stock}"); ` + stage3Lock + sell, "last-ticket", notItsLock},
	{12, "deletes the key after an error", tryStock + `if err != nil { client.Del(ctx, "lock:{stock}") }; ` + orBusy + unlockLater + sell, "redis-error", notItsLock},
	{13, "keeps the inner lock", checkBuyer + stage5Lock + sell, "double-click", twoForAnn},
	{13, "unlocks in between", "{" + stage5Lock + checkBuyer + "lock.Unlock(ctx) }\n" + stage5Lock + sell, "double-click", twoForAnn},
	{13, "locks the same *Lock twice", stage5Lock + checkBuyer + "err := lock.Lock(ctx, ttl)" + orReturn + sell, "one-buyer", "0 of 1 requests"},
	{13, "waits for its own lease to end", "{" + stage4Lock + "}\n" + checkBuyer + stage4Lock + sell, "in-turn", "has not finished"},
	{14, "has a longer TTL", swap(stage5Lock, "ttl", "time.Minute") + plainSale, "long-pause", oversold},
	{14, "has a TTL of a day", swap(stage5Lock, "ttl", "24*time.Hour") + plainSale, "long-pause", oversold},
	{14, "checks the context", stage5Lock + "ctx = lock.Context()\n" + readStock + inTx("err = ctx.Err()"+orReturn+writeSale), "long-pause", oversold},
	{14, "has no TTL", lockWithoutTTL + plainSale, "crash", "0 of 2 requests"},
	{14, "has a deadline instead of a TTL", lockWithDeadline + plainSale, "stall", oversold},
	{14, "fences only writes", "return shop.SellWithTokenOnWrites(ctx, client, db, order)", "long-pause", oversold},
	{14, "guards only the last ticket", stage5Lock + readStock + inTx("if stock == 1 {"+decrement+addTicket+"}\n"+writeSale), "pause-two", "from 2 to 1"},
	{14, "has no transaction", "tx := db\n" + decrement + addTicket, "second-visit", "the stock went"},
}

var crashingHandlers = []handlerAnswer{
	{9, "does not compile", "return missing", "", "undefined: missing"},
	{9, "panics", `panic("no")`, "one-buyer", "process A panics at handler.go:"},
	{9, "panics in a goroutine", `go func() { panic("no") }()` + "\n" + sell, "one-buyer", "in Buy: panic: no"},
	{9, "exits", "os.Exit(0); return nil", "one-buyer", "calls os.Exit"},
	{9, "loops", "for {}", "one-buyer", "handler.go:"},
	{9, "blocks", "mu.Lock(); mu.Lock(); return nil", "one-buyer", "it is at handler.go:"},
	{9, "calls itself", "return Buy(ctx, client, db, order)", "one-buyer", "stack overflow"},
}

//go:build unix

package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/shop"
	"redislocklab/simulations/shop/postgres/internal/pgtest"
)

const (
	paymentExercise = 15
	walletID        = 1
	price           = shopcheck.Price
)

// The exit codes of a process that handles one request.
const (
	exitPaid, exitRefused, exitFailed, exitKilled = 10, 11, 12, -1
)

func TestPaymentAnswerWithRealFailures(t *testing.T) {
	withCheckout(t, ".answer", func(pg *pgtest.Server, cache *realredis.Server) {
		for _, call := range []string{atCommit, atPay} {
			for _, effect := range []string{noEffect, withEffect, lateEffect} {
				for _, kills := range []bool{false, true} {
					fault := paymentFault{call, effect, kills}
					t.Run(fmt.Sprintf("%+v", fault), func(t *testing.T) { payDespite(t, newCashDesk(t, pg, cache, 100, fault)) })
				}
			}
		}
		t.Run("deadlines", func(t *testing.T) { payInAHurry(t, newCashDesk(t, pg, cache, 10*price, paymentFault{})) })
		t.Run("refund", func(t *testing.T) { refund(t, newCashDesk(t, pg, cache, 100, paymentFault{})) })
	})
}

// The first fault is that of the lesson's run. This test also shows that the faults are real.
func TestPaymentStarterPaysTwice(t *testing.T) {
	withCheckout(t, ".starter", func(pg *pgtest.Server, cache *realredis.Server) {
		for _, fault := range []paymentFault{{atCommit, noEffect, false}, {atPay, withEffect, false}} {
			desk := newCashDesk(t, pg, cache, 100, fault)
			require.Equal(t, exitFailed, desk.failingRequest("41"))
			require.Equal(t, exitPaid, desk.start("41").wait())
			desk.require(100-price, map[string]int{"41": 2 * price})
		}
	})
}

// payDespite repeats an order after its fault, and checks the data before and after that.
func payDespite(t *testing.T, desk *cashDesk) {
	f, once := desk.faults, map[string]int{"41": price}
	exit, balance, paid := exitFailed, 100, map[string]int{}
	if f.kills {
		exit = exitKilled
	}
	if f.call == atPay || f.effect == withEffect {
		balance -= price
	}
	if f.call == atPay && f.effect == withEffect {
		paid = once
	}
	require.Equal(t, exit, desk.failingRequest("41"))
	desk.require(balance, paid)

	again := desk.start("41")
	if f.call == atCommit && f.effect == lateEffect {
		pgtest.Await(t, desk.db, 1, pgtest.Blocked, "checkout")
		f.release()
	}
	require.Equal(t, exitPaid, again.wait())
	f.release()
	<-f.over
	require.Equal(t, exitRefused, desk.start("42").wait())
	desk.require(100-price, once)
	require.Equal(t, []string{"41"}, pgtest.Column[string](t, desk.db, "SELECT id FROM orders"))
}

// payInAHurry sends 15 orders twice at once, with money for 10. Each request is repeated with a longer deadline until it
// has an answer, so deadlines interrupt it at many points.
func payInAHurry(t *testing.T, desk *cashDesk) {
	checkout, client := buyOf[paymentExercise].(shopcheck.Checkout), desk.cache.Client(patient)
	defer client.Close()
	answers := make([]error, 30)
	var interrupted atomic.Int64
	var requests sync.WaitGroup
	for i := range answers {
		payment := shop.Payment{OrderID: fmt.Sprint(i / 2), Amount: price}
		requests.Go(func() {
			for patience := time.Duration(i+1) * time.Millisecond; patience < 2*limit; patience *= 2 {
				ctx, cancel := context.WithTimeout(t.Context(), patience)
				answers[i] = checkout(ctx, client, wallet{desk.db, walletID}, providerAt(desk.providerURL), payment)
				cancel()
				if answers[i] == nil || errors.Is(answers[i], shop.ErrNoFunds) {
					return
				}
				interrupted.Add(1)
			}
		})
	}
	requests.Wait()
	t.Logf("%d requests were interrupted", interrupted.Load())

	confirmed := map[string]int{}
	for i, err := range answers {
		require.Equal(t, answers[i/2*2], err, "both clicks get the same answer")
		if err == nil {
			confirmed[fmt.Sprint(i/2)] = price
		} else {
			require.ErrorIs(t, err, shop.ErrNoFunds)
		}
	}
	require.Len(t, confirmed, 10)
	desk.require(0, confirmed)
}

// refund runs the statements that the answer does not need.
func refund(t *testing.T, desk *cashDesk) {
	ctx := t.Context()
	pgtest.Exec(t, desk.db, addOrder, walletID, "41")
	require.NoError(t, wallet{desk.db, walletID}.Transaction(ctx, func(tx shop.WalletTx) error {
		for _, stored := range []bool{true, false} {
			removed, err := tx.RemoveOrder(ctx, "41")
			require.NoError(t, err)
			require.Equal(t, stored, removed)
		}
		return tx.Credit(ctx, price)
	}))
	desk.require(100+price, map[string]int{})

	// As in the model, a new request waits for a refund that is not committed yet.
	pgtest.Exec(t, desk.db, addOrder, walletID, "41")
	removal, request := begin(t, desk.db, "DELETE FROM orders"), desk.start("41")
	pgtest.Await(t, desk.db, 1, pgtest.Blocked, "checkout")
	require.NoError(t, removal.Commit())
	require.Equal(t, exitPaid, request.wait())
	desk.require(100, map[string]int{"41": price})
}

// withCheckout calls test in a program that has the exercise's file with this suffix. In a process of cashDesk.start, it
// handles the request instead.
func withCheckout(t *testing.T, suffix string, test func(*pgtest.Server, *realredis.Server)) {
	switch {
	case buyOf == nil:
		runWithExercises(t, suffix)
	case os.Getenv("CHECKOUT_ORDER") != "":
		os.Exit(handleRequest(t))
	default:
		test(pgtest.Start(t), realredis.Start(t))
	}
}

func handleRequest(t *testing.T) (exitCode int) {
	pool, err := sql.Open("pgx", os.Getenv("CHECKOUT_DATABASE"))
	require.NoError(t, err)
	options := &redis.Options{Addr: os.Getenv("CHECKOUT_REDIS")}
	require.NotEmpty(t, options.Addr)
	patient(options)
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()

	checkout, payment := buyOf[paymentExercise].(shopcheck.Checkout), shop.Payment{OrderID: os.Getenv("CHECKOUT_ORDER"), Amount: price}
	err = checkout(ctx, redis.NewClient(options), wallet{pool, walletID}, providerAt(os.Getenv("CHECKOUT_PROVIDER")), payment)
	t.Log(err)
	switch {
	case errors.Is(err, shop.ErrNoFunds):
		return exitRefused
	case err != nil:
		return exitFailed
	}
	return exitPaid
}

// cashDesk is one wallet, with a provider of its own.
type cashDesk struct {
	t        *testing.T
	db       *sql.DB // without faults
	cache    *realredis.Server
	provider *providerServer
	faults   *faultInjector

	databaseURL, providerURL string
}

func newCashDesk(t *testing.T, pg *pgtest.Server, cache *realredis.Server, funds int, fault paymentFault) *cashDesk {
	schema, faults := pg.NewSchema(t), newFaultInjector(t, fault)
	provider := &providerServer{faults: faults, keys: map[string]bool{}, paid: map[string]int{}}
	server := httptest.NewServer(provider)
	t.Cleanup(server.Close)
	db := schema.Open(t, "test")
	db.SetMaxOpenConns(10)
	pgtest.Exec(t, db, createWallets)
	pgtest.Exec(t, db, createOrders)
	pgtest.Exec(t, db, "INSERT INTO wallets VALUES ($1, $2)", walletID, funds)
	return &cashDesk{t, db, cache, provider, faults, faults.proxyTo(t, schema.URL("checkout")), server.URL}
}

func (d *cashDesk) require(balance int, paid map[string]int) {
	d.t.Helper()
	require.Equal(d.t, []int{balance}, pgtest.Column[int](d.t, d.db, "SELECT balance FROM wallets"))
	require.Equal(d.t, paid, d.provider.payments())
}

// checkoutProcess handles one request.
type checkoutProcess struct{ *exec.Cmd }

func (d *cashDesk) start(order string) checkoutProcess {
	test, _, _ := strings.Cut(d.t.Name(), "/")
	cmd := exec.CommandContext(d.t.Context(), os.Args[0], "-test.v", "-test.run=^"+test+"$")
	cmd.Env = append(os.Environ(), "CHECKOUT_ORDER="+order, "CHECKOUT_DATABASE="+d.databaseURL,
		"CHECKOUT_REDIS="+d.cache.Addr(), "CHECKOUT_PROVIDER="+d.providerURL)
	cmd.Stdout, cmd.Stderr = d.t.Output(), d.t.Output()
	require.NoError(d.t, cmd.Start())
	return checkoutProcess{cmd}
}

func (p checkoutProcess) wait() (exitCode int) {
	_ = p.Wait() // its error only repeats the exit code
	return p.ProcessState.ExitCode()
}

// failingRequest sends the request that meets the fault, and kills its process if the fault asks for that.
func (d *cashDesk) failingRequest(order string) (exitCode int) {
	process := d.start(order)
	defer close(d.faults.killed)
	go func() {
		select {
		case <-d.faults.kill:
			_ = process.Process.Kill()
		case <-d.faults.killed:
		}
	}()
	return process.wait()
}

package shopcheck

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"sync"
	"time"

	"redislocklab/simulations/internal/check/appcheck"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/shop"
)

// callWithTimeout is appcheck.Call for an effect that returns no error. Its caller learns of a failure only after a
// second. Other processes run meanwhile, which would otherwise need a preemption, and many more runs.
func callWithTimeout(ctx context.Context, description string, effect, abort func()) error {
	err := appcheck.Call(ctx, description, func() error {
		effect()
		return nil
	}, abort)
	if err != nil {
		awaitTimeout(ctx)
	}
	return err
}

// provider is the model of shop.Provider.
type provider struct {
	downUntil   time.Time // until then, no call arrives
	silentUntil time.Time // until then, each call has its effect, but no reply

	mu   sync.Mutex // not held during a step
	keys map[string]bool
	paid map[string]int // by order

	lastKey        map[string]string // by order
	paidWithNewKey bool              // an order that was already paid was paid again with a different key
}

func (p *provider) Pay(ctx context.Context, payment shop.Payment, key string) error {
	description := i18n.Sprintf("pay order %s", payment.OrderID)
	if time.Now().Before(p.downUntil) {
		return unanswered(ctx, description)
	}
	err := callWithTimeout(ctx, description, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if key != "" && p.keys[key] {
			appcheck.StepResult(ctx, i18n.Text("known key"))
			return
		}
		if p.paid[payment.OrderID] >= Price && key != p.lastKey[payment.OrderID] {
			p.paidWithNewKey = true
		}
		p.keys[key], p.lastKey[payment.OrderID] = true, key
		p.paid[payment.OrderID] += payment.Amount
		appcheck.StepResult(ctx, i18n.Sprintf("paid %d", payment.Amount))
	}, nil)
	if err == nil && time.Now().Before(p.silentUntil) {
		appcheck.Note(ctx, i18n.Text("gets an error, but the call took effect"))
		awaitTimeout(ctx)
		return errOutage
	}
	return err
}

func (p *provider) hasPaid(order string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.paid[order] > 0
}

// wallet is the model of shop.Wallet: the committed data, and the row locks.
type wallet struct {
	mu      sync.Mutex // not held during a step
	balance int
	orders  map[string]bool
	locks   map[string]*walletTx // by row
}

// walletTx has the writes that other processes cannot see yet.
type walletTx struct {
	wallet *wallet
	change int             // of the balance
	orders map[string]bool // false: removed
	wrote  bool
	ended  context.Context
	finish func()
}

func (w *wallet) Transaction(ctx context.Context, work func(shop.WalletTx) error) error {
	tx := &walletTx{wallet: w, orders: map[string]bool{}}
	tx.ended, tx.finish = context.WithCancel(context.Background())
	rollBack := func() { // without being asked to
		if tx.wrote && tx.ended.Err() == nil {
			appcheck.Note(ctx, i18n.Text("is rolled back by the database"))
		}
		tx.end(false)
	}
	committing := false
	abandon := func() {
		if !committing { // otherwise Call ends the transaction, perhaps after it has returned
			rollBack()
		}
	}
	appcheck.OnCrash(ctx, abandon)
	defer abandon()

	err := work(tx)
	switch {
	case !tx.wrote: // no other process can notice its end
		return err
	case err != nil:
		appcheck.Step(ctx, i18n.Text("roll back"))
		tx.end(false)
		return err
	}
	committing = true
	return callWithTimeout(ctx, i18n.Text("commit"), func() {
		appcheck.StepResult(ctx, i18n.Sprintf("balance %d", tx.end(true)))
	}, rollBack)
}

// end commits or rolls back, and returns the balance.
func (tx *walletTx) end(commit bool) int {
	w := tx.wallet
	w.mu.Lock()
	defer w.mu.Unlock()
	if commit {
		w.balance += tx.change
		maps.Copy(w.orders, tx.orders)
	}
	maps.DeleteFunc(w.locks, func(_ string, owner *walletTx) bool { return owner == tx })
	tx.finish()
	return w.balance
}

// walletWrite is a statement that changes a row if its condition is met.
type walletWrite struct {
	description, row string
	unmet            string // the result if the condition is not met
	inserts          bool   // an INSERT waits for its row even if that exists, because the owner may be deleting it
	condition        func() bool
	apply            func()
}

// execute is session.execute for a wallet.
func (tx *walletTx) execute(ctx context.Context, write walletWrite) (ok bool, err error) {
	if tx.ended.Err() != nil {
		return false, errEnded
	}
	for ctx.Err() == nil {
		appcheck.Step(ctx, write.description)
		ok, blocker := tx.try(write)
		if blocker == nil {
			if !ok {
				appcheck.StepResult(ctx, write.unmet)
			}
			return ok, nil
		}
		appcheck.StepResult(ctx, i18n.Text("waits for the row"))
		select {
		case <-blocker.ended.Done():
		case <-ctx.Done():
		}
	}
	return false, ctx.Err()
}

// try is session.try for a wallet.
func (tx *walletTx) try(write walletWrite) (ok bool, blocker *walletTx) {
	w := tx.wallet
	w.mu.Lock()
	defer w.mu.Unlock()
	met, owner := write.condition(), w.locks[write.row]
	if owner != nil && owner != tx && (met || write.inserts) {
		return false, owner
	}
	if !met {
		return false, nil
	}
	w.locks[write.row], tx.wrote = tx, true
	write.apply()
	return true, nil
}

func (tx *walletTx) AddOrder(ctx context.Context, id string) (bool, error) {
	return tx.setOrder(ctx, i18n.Sprintf("add order %s", id), i18n.Text("already stored"), id, true)
}

func (tx *walletTx) RemoveOrder(ctx context.Context, id string) (bool, error) {
	return tx.setOrder(ctx, i18n.Sprintf("remove order %s", id), i18n.Text("not stored"), id, false)
}

func (tx *walletTx) setOrder(ctx context.Context, description, unmet, id string, stored bool) (changed bool, err error) {
	differs := func() bool {
		current, written := tx.orders[id]
		if !written {
			current = tx.wallet.orders[id]
		}
		return current != stored
	}
	return tx.execute(ctx, walletWrite{
		description: description, unmet: unmet, row: "order " + id, inserts: stored,
		condition: differs, apply: func() { tx.orders[id] = stored },
	})
}

var errNegativeAmount = errors.New("the amount is negative")

func (tx *walletTx) Debit(ctx context.Context, amount int) error {
	if amount < 0 {
		return errNegativeAmount
	}
	return tx.addToBalance(ctx, i18n.Sprintf("debit %d", amount), -amount)
}

func (tx *walletTx) Credit(ctx context.Context, amount int) error {
	return tx.addToBalance(ctx, i18n.Sprintf("credit %d", amount), amount)
}

func (tx *walletTx) addToBalance(ctx context.Context, description string, amount int) error {
	covered := func() bool { return tx.wallet.balance+tx.change+amount >= 0 }
	ok, err := tx.execute(ctx, walletWrite{
		description: description, unmet: i18n.Text("not enough money"), row: "balance",
		condition: covered, apply: func() { tx.change += amount },
	})
	if err == nil && !ok {
		return shop.ErrNoFunds
	}
	return err
}

// callOutage is for how long a service fails every call, from the start of a run. The tasks state it. Unlike more faults,
// an outage adds no runs, and it outlasts a handler that tries a few times.
const callOutage = time.Minute

var errOutage = fmt.Errorf("the call has no reply: %w", os.ErrDeadlineExceeded)

// unanswered is a call during an outage that has no effect.
func unanswered(ctx context.Context, description string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	appcheck.Step(ctx, description)
	appcheck.StepResult(ctx, i18n.Text("no reply"))
	awaitTimeout(ctx)
	return errOutage
}

// awaitTimeout lets the second pass after which a caller notices that it has no reply.
func awaitTimeout(ctx context.Context) {
	select {
	case <-time.After(time.Second):
	case <-ctx.Done():
	}
}

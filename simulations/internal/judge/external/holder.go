package external

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

// holder is one lock object in a process of the program.
type holder struct {
	process *process
	execute func(ctx context.Context, call string) (result string) // by the program
	offers  offers

	fencingToken int64
	watchLoss    func(ttl time.Duration) // called after an acquisition; nil: the program does not report a loss
	releaseHeld  context.CancelFunc      // ends held
	held         context.Context         // see notifier
	notLost      atomic.Int64            // counts the answers "false" to "lost"
}

// create makes the program create the lock.
func (h *holder) create(name string) {
	h.process.locks.beginRun(name)
	result, err := h.call(context.Background(), "new "+name)
	if err != nil {
		h.process.refuse(failure(i18n.Sprintf("the program cannot create a lock: %s", err)))
	}
	h.offers = offersOf(result)
}

func (h *holder) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return h.acquire(ctx, ttl, fmt.Sprint("try ", ttl.Milliseconds()))
}

// acquire makes a call that acquires the lock, and asks for the fencing token of the acquisition.
func (h *holder) acquire(ctx context.Context, ttl time.Duration, call string) (acquired bool, err error) {
	acquired, err = h.ask(ctx, call)
	if !acquired {
		return false, err
	}
	if h.offers.token {
		result, err := h.call(ctx, "token")
		if err != nil {
			return false, err
		}
		h.fencingToken, err = strconv.ParseInt(result, 10, 64)
		if err != nil {
			h.process.refuse(failure(i18n.Sprintf(`the program answers "token" with %.40q instead of a number`, result)))
		}
	}
	h.process.locks.setAcquired()
	if h.watchLoss != nil {
		h.watchLoss(ttl)
	}
	return true, nil
}

func (h *holder) Unlock(ctx context.Context) error {
	if h.releaseHeld != nil {
		h.releaseHeld()
	}
	_, err := h.call(ctx, "unlock")
	return err
}

// ask makes a call whose result is true or false.
func (h *holder) ask(ctx context.Context, text string) (yes bool, err error) {
	result, err := h.call(ctx, text)
	if err != nil {
		return false, err
	}
	if result != "true" && result != "false" {
		name, _, _ := strings.Cut(text, " ")
		h.process.refuse(failure(i18n.Sprintf("the program answers %q with %.40q instead of true or false", name, result)))
	}
	return result == "true", nil
}

func (h *holder) call(ctx context.Context, text string) (result string, err error) {
	stacktrace.AwaitProgram(func() { result = h.execute(ctx, text) })
	if message, failed := strings.CutPrefix(result, "error"); failed {
		return "", errors.New(strings.Join(strings.Fields(message), " ")) // in one line
	}
	return result, nil
}

// offers are the optional calls of a program, which it names in its answer to new.
type offers struct{ lock, token, lost bool }

// offersOf returns the calls in an answer such as "ok lock token".
func offersOf(answer string) offers {
	words := strings.Fields(answer)
	offered := func(call string) bool { return slices.Contains(words, call) }
	return offers{offered("lock"), offered("token"), offered("lost")}
}

// simulated returns the calls that also work in the simulation. The others depend on the clock of the program.
func (o offers) simulated() offers { return offers{token: o.token} }

// locker returns the holder with the methods for the calls.
func (o offers) locker(h *holder) locks.Locker {
	w, f, n := waiter{h}, fencer{h}, notifier{h}
	switch o {
	case offers{lock: true}:
		return struct {
			*holder
			waiter
		}{h, w}
	case offers{token: true}:
		return struct {
			*holder
			fencer
		}{h, f}
	case offers{lost: true}:
		return struct {
			*holder
			notifier
		}{h, n}
	case offers{lock: true, token: true}:
		return struct {
			*holder
			waiter
			fencer
		}{h, w, f}
	case offers{lock: true, lost: true}:
		return struct {
			*holder
			waiter
			notifier
		}{h, w, n}
	case offers{token: true, lost: true}:
		return struct {
			*holder
			fencer
			notifier
		}{h, f, n}
	case offers{lock: true, token: true, lost: true}:
		return struct {
			*holder
			waiter
			fencer
			notifier
		}{h, w, f, n}
	}
	return h
}

type waiter struct{ h *holder }

// Lock passes the time limit of ctx on. The program does not learn that ctx has ended earlier.
func (w waiter) Lock(ctx context.Context, ttl time.Duration) error {
	limit := time.Hour
	if deadline, limited := ctx.Deadline(); limited {
		limit = time.Until(deadline)
	}
	acquired, err := w.h.acquire(ctx, ttl, fmt.Sprint("lock ", ttl.Milliseconds(), " ", limit.Milliseconds()))
	if err == nil && !acquired {
		err = context.DeadlineExceeded
	}
	return err
}

type fencer struct{ h *holder }

func (f fencer) FencingToken() int64 { return f.h.fencingToken }

type notifier struct{ h *holder }

// Context ends when the program reports that the lock is lost, or when it is released.
func (n notifier) Context() context.Context { return n.h.held }

// LossChecks returns how often the program has answered that the lock is not lost. Package world waits for such an answer.
func (n notifier) LossChecks() int64 { return n.h.notLost.Load() }

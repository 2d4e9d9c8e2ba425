package external

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"redislocklab/simulations/internal/frames"
	"redislocklab/simulations/internal/i18n"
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
	frames.AwaitProgram(func() { result = h.execute(ctx, text) })
	if message, failed := strings.CutPrefix(result, "error"); failed {
		return "", errors.New(strings.Join(strings.Fields(message), " ")) // in one line
	}
	return result, nil
}

package contract

import (
	"context"
	"strings"
	"sync"
	"time"

	"redislocklab/simulations/internal/support/i18n"
)

// otherHolder is a holder that the test plays itself. The lock under test must leave its key alone.
type otherHolder struct {
	rt *ruleTest

	mu       sync.Mutex
	expiry   time.Time
	renewal  string // is the transcript's line for the latest renewal, or "" if there was none
	change   string // is the first change of the key, as Failure.Got, or "" if there was none
	commands string // is the transcript up to that change
}

// otherToken is the value of the other holder's key.
const otherToken = "another"

// anotherHolder gives the key to another process. It returns a check that the key has kept its value and its expiry.
func (rt *ruleTest) anotherHolder() (isUnchanged func(what string)) {
	return rt.anotherHolderFor(handoffLease).isUnchanged
}

// anotherHolderFor gives the key to another process for this TTL. From then on, every command is followed by inspect.
func (rt *ruleTest) anotherHolderFor(ttl time.Duration) *otherHolder {
	rt.noError(rt.observer.Set(rt.ctx, rt.key(), otherToken, ttl).Err(), "SET")
	h := &otherHolder{rt: rt, expiry: time.Now().Add(ttl)}
	rt.otherHolder.Store(h)
	return h
}

// renew resets the key's TTL and says so in the transcript.
func (h *otherHolder) renew(ttl time.Duration) {
	h.inspect() // the renewal would erase a changed TTL
	h.mu.Lock()
	defer h.mu.Unlock()
	h.rt.noError(h.rt.observer.PExpire(h.rt.ctx, h.rt.key(), ttl).Err(), "PEXPIRE")
	h.expiry = time.Now().Add(ttl)
	h.rt.transcript.add("test", line{text: i18n.Sprintf("the other holder renews its lease for %s", ttl)})
	h.renewal = h.rt.transcript.last().text
}

// inspect records the first change of the key together with the latest commands. By the time the rule checks the key, a
// waiter that polls may have pushed the command that changed it out of the transcript.
func (h *otherHolder) inspect() {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.change != "" {
		return
	}
	switch remaining := h.rt.remaining(); {
	case remaining == noKey:
		h.change = describeTTL(noKey)
	case h.rt.observer.Get(context.Background(), h.rt.key()).Val() != otherToken:
		h.change = i18n.Text("an overwritten value")
	case (remaining - time.Until(h.expiry)).Abs() > time.Millisecond:
		h.change = i18n.Text("a changed TTL")
	default:
		return
	}
	h.commands = h.rt.transcript.String()
	if !strings.Contains(h.commands, h.renewal) { // frequent polls have pushed it out
		h.commands = h.renewal + h.commands
	}
}

// isUnchanged checks that the key has kept its value and its expiry. A failure's transcript ends with the first change.
func (h *otherHolder) isUnchanged(what string) {
	time.Sleep(settleTime) // a cleanup may run in the background
	h.inspect()
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.change != "" {
		failure := h.rt.failure(what, i18n.Text("it to stay"), h.change)
		failure.Transcript = h.commands
		h.rt.failWith(failure)
	}
}

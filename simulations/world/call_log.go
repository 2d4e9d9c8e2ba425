package world

import (
	"strconv"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

// loggedCall is a call of a lock. A trace has only its commands.
type loggedCall struct {
	method string
	result string // "": it has not returned
}

// shownCalls is how many calls of a process Calls describes.
const shownCalls = 6

// Calls describes the latest calls of the lock, in one line for each process that has made any. Any goroutine may call it.
func (w *World) Calls() (lines string) {
	w.callsMu.Lock()
	defer w.callsMu.Unlock()
	for _, a := range w.actors {
		var calls []string
		for _, call := range w.calls[a] {
			if call.result == "" {
				calls = append(calls, i18n.Sprintf("%s() has not returned", call.method))
			} else {
				calls = append(calls, call.method+"() = "+call.result)
			}
		}
		if len(calls) > shownCalls {
			calls = append([]string{"…"}, calls[len(calls)-shownCalls:]...)
		}
		if calls != nil {
			lines += i18n.Sprintf("Calls of %s: %s.", a.Name, strings.Join(calls, ", ")) + "\n"
		}
	}
	return lines
}

// logCall makes a call of the lock, and logs it.
func (a *Actor) logCall(method string, call func() (result string)) {
	mu, calls := &a.world.callsMu, a.world.calls
	mu.Lock()
	calls[a] = append(calls[a], loggedCall{method: method})
	mu.Unlock()
	result := call()
	mu.Lock()
	calls[a][len(calls[a])-1].result = result
	mu.Unlock()
}

func resultOf(err error) string {
	if err != nil {
		return "error"
	}
	return "nil"
}

func resultOfTry(taken bool, err error) string {
	if err != nil {
		return resultOf(err)
	}
	return strconv.FormatBool(taken)
}

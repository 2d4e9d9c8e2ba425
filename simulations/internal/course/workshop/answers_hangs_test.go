package workshop

const (
	doneCase = "case <-w.ctx.Done():"

	unlockWaitsForRenew = `^Unlock is waiting at \S+/lock\.go:\d+, in stop, while the watchdog keeps running at \S+/lock\.go:\d+, in renew\.$`
)

// hangs has mistakes in exercise 5 after which a run never ends. Each must name a function that the reader has written.
var hangs = []answer{
	hanging("a watchdog that ignores its context", unlockWaitsForRenew, edit{doneCase, "case <-make(chan int):"}),
	hanging("a watchdog that spins after its context is done", unlockWaitsForRenew, edit{doneCase, doneCase + "\ncontinue\n"}),
	hanging("a stop that waits before it cancels", unlockWaitsForRenew, edit{"body stop", "<-w.done\nw.cancel(ErrNotHeld)\nreturn nil\n"}),
	hanging("a stop that waits for a WaitGroup without cancelling", unlockWaitsForRenew,
		edit{"body stop", "w.group.Wait()\nreturn nil\n"}, edit{"type watchdog struct {\n", "type watchdog struct {\ngroup sync.WaitGroup\n"},
		edit{"go func() {", "w.group.Go(func() {"}, edit{"}()\n\treturn w", "})\n\treturn w"}),
	hanging("a watchdog that waits for itself", `never returns from lock\.go:\d+, in stop\.$`, edit{"case extended == 0:\n", "case extended == 0:\nw.stop()\n"}),
	hanging("a stop that spins", stuckIn("stop"), edit{"body stop", "for w.done != nil {\n}\nreturn nil\n"}),
	hanging("a watchdog that never sleeps", stuckIn("renew"), edit{"case <-ticker.C:", "default:"}),
	hanging("a Lock that never sleeps", stuckIn("Lock"), edit{"400 * time.Millisecond", "0"}),
	hanging("a Lock whose goroutine never sleeps", stuckIn("Lock"), edit{"body Lock", `done := make(chan error)
go func() {
for {
if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
done <- err
return
}
}
}()
return <-done
`}),
}

func hanging(name, pattern string, edits ...edit) answer {
	a := afterStep3(name, "", "", edits...)
	a.crash, a.crashPattern = "lock.go:", pattern
	return a
}

func stuckIn(function string) string {
	return `^The lock does not return from \S+/lock\.go:\d+, in ` + function + `\. `
}

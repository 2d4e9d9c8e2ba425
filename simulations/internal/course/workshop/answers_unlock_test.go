package workshop

import "fmt"

const (
	countsAsHeld = "Unlock returned ErrNotHeld but still counts the lock as held. Unlock must reset its state"
	omitsLoss    = "must return ErrLost if context.Cause says"
)

// stillHeld returns answers whose Unlock takes ErrNotHeld for a failed release, and so keeps its state.
func stillHeld() []answer {
	var all []answer
	for _, exercise := range []int{1, 2} {
		all = append(all, answer{exercise: exercise, name: "release returns ErrNotHeld", breaks: "the contract", advice: countsAsHeld, edits: []edit{
			{"body release", "n, err := l.client.Del(ctx, key(l.name)).Result()\nif err == nil && n == 0 { err = ErrNotHeld }\nreturn n, err\n"},
		}})
	}
	for _, exercise := range []int{3, 4, 5} {
		for situation, exists := range map[string]int{"no key": 0, "another token": 1} {
			release := fmt.Sprintf(`ctx = context.WithoutCancel(ctx)
				n, failed := %s[]string{key(l.name)}, token).Int64()
				if failed == nil && n == 0 && l.client.Exists(ctx, key(l.name)).Val() == %d { return 0, ErrNotHeld }
				return n, failed
			`, deleteIfOurs, exists)
			all = append(all, answer{
				exercise: exercise, name: "release returns ErrNotHeld for " + situation, solved: exercise > 3,
				breaks: "the contract", advice: countsAsHeld, edits: []edit{{"body release", release}},
			})
		}
	}
	return append(all, answer{ // its Unlock returns nil, so the advice would be wrong
		exercise: 2, name: "Unlock never resets its state", breaks: "the contract",
		edits: []edit{{"\tl.held = false\n", ""}},
	})
}

// omittedLosses has answers whose Context reports a loss, although one of Unlock's paths doesn't.
var omittedLosses = []answer{
	{exercise: 5, name: "stop returns nil", solved: true, breaks: "the rules of step 3", advice: omitsLoss, edits: []edit{
		{"body stop", "w.cancel(ErrNotHeld)\n<-w.done\nreturn nil\n"},
	}},
	{exercise: 5, name: "no ErrLost after a failed release", solved: true, breaks: "the rules of step 3", advice: omitsLoss, edits: []edit{
		{"errors.Join(err, lost)", "err"},
	}},
}

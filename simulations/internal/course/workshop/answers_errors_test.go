package workshop

const useWrap = "wrap it with %w"

// ownErrors has answers that return their own errors. Only those with the expected text get the advice to wrap, and the
// text never makes an answer pass.
var ownErrors = []answer{
	timesOutWith(`fmt.Errorf("timeout: %v", err)`, "the contract", useWrap),
	timesOutWith(`errors.New(err.Error())`, "the contract", useWrap),
	timesOutWith(`errors.New("timeout")`, "the contract", ""),
	timesOutWith(`fmt.Errorf("timeout: %w", err)`, "", ""),
	afterStep3("a cause that only quotes ErrLost", "the rules of step 3", useWrap, importing("fmt"),
		edit{"case extended == 0:\n", "case extended == 0:\nw.cancel(fmt.Errorf(\"renew: %v\", ErrLost))\n"}),
	afterStep3("an Unlock that only quotes ErrNotHeld", "the contract", useWrap, importing("fmt"),
		edit{"errors.Join(ErrNotHeld, lost)", "errors.Join(fmt.Errorf(\"unlock: %v\", ErrNotHeld), lost)"}),
}

// timesOutWith returns the answer of exercise 4, whose Lock returns this expression instead of its context's error.
func timesOutWith(expression, breaks, advice string) answer {
	body := "err := l.wait(ctx, ttl)\nif err != nil && errors.Is(err, ctx.Err()) {\nreturn " + expression + "\n}\nreturn err\n"
	edits := append(wrapLock(body), importing("fmt"), edit{"end", "var _ = fmt.Errorf\n"})
	return answer{exercise: 4, name: "a wait that returns " + expression, solved: true, breaks: breaks, advice: advice, edits: edits}
}

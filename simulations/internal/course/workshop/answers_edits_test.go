package workshop

// Edits that several answers share.

// inTryLock inserts code into TryLock, after the check of the input.
func inTryLock(code string) []edit {
	return []edit{{"\tif l.held {\n", "\t" + code + "\n\tif l.held {\n"}}
}

// attemptEvery makes a waiter try again after each pause.
func attemptEvery(pause string) edit {
	return edit{"time.After(max(left, time.Millisecond))", "time.After(min(max(left, time.Millisecond), " + pause + "))"}
}

const setnxAndExpire = `// TODO: one command instead of two.
	taken, err := l.client.Do(ctx, "SETNX", key(l.name), "held").Bool()
	if err != nil || !taken {
		return false, err
	}
	err = l.client.Do(ctx, "PEXPIRE", key(l.name), ttl.Milliseconds()).Err()
	l.held = err == nil
`

const setHeld = `err := l.client.Do(ctx, "SET", key(l.name), "held", "NX", "PX", ttl.Milliseconds(), "GET").Err()
	if errors.Is(err, redis.Nil) { // GET found no value before the SET: the key is ours
		l.held, err = true, nil
	}
	return l.held, err
`

var (
	ownToken   = edit{"\theld   bool\n", "\ttoken  string\n"}
	ownField   = edit{"\tif l.held {\n", "\tif l.token != \"\" {\n"}
	ownNoField = edit{"\tif !l.held {\n", "\tif l.token == \"\" {\n"}
	ownImport  = edit{"\t\"context\"\n", "\t\"context\"\n\t\"crypto/rand\"\n"}
	ownReset   = edit{"\tl.held = false\n", "\tl.token = \"\"\n"}
	asksFirst  = edit{plainDelete, getCompareDel + returnError}
)

const (
	sendsAndForgets = `	err := l.client.Do(ctx, "SET", key(l.name), rand.Text(), "NX", "PX", ttl.Milliseconds(), "GET").Err()
	if errors.Is(err, redis.Nil) { // the key was free
		l.held, err = true, nil
	}
	return l.held, err
`
	comparesWithItself = "\t\tvar again string\n\t\tagain, err = l.client.Get(ctx, key(l.name)).Result()\n\t\tif value == again {\n"
)

const plainDelete = "\tdeleted, err := l.client.Del(ctx, key(l.name)).Result()\n\tif err != nil {\n\t\treturn err\n\t}\n"

const getCompareDel = `// TODO: one script instead of GET, compare, DEL.
	deleted := int64(0)
	owner, err := l.client.Get(ctx, key(l.name)).Result()
	if owner == l.token {
		deleted, err = l.client.Del(ctx, key(l.name)).Result()
	}
`

// watchdog solves exercise 5 from its released starter, which had no code for a watchdog.
var watchdog = []edit{
	{"var unlock = ", "var extend = redis.NewScript(`\nif redis.call('GET', KEYS[1]) == ARGV[1] then\n  return redis.call('PEXPIRE', KEYS[1], ARGV[2])\nend\nreturn 0`)\n\nvar unlock = "},
	{"\t\"sync\"\n", "\t\"sync\"\n\t\"sync/atomic\"\n"},
	{"// of this acquisition; empty when not held\n", "\n\twatch atomic.Pointer[watch]\n"},
	{"\ttoken := rand.Text()\n", "\ttoken, sent := rand.Text(), time.Now()\n"},
	{" // TODO: start the watchdog. Unlock must stop it.\n", "\n\t\tl.watch.Store(l.keep(ctx, token, ttl, sent))\n"},
	{"\tctx = context.WithoutCancel(ctx) // ctx", `	w := l.watch.Load()
	w.cancel(ErrNotHeld)
	<-w.ended
	var lost error
	if errors.Is(context.Cause(w.ctx), ErrLost) {
		lost = ErrLost
	}
	ctx = context.WithoutCancel(ctx) // ctx`},
	{"\t\treturn err // the lock still", "\t\treturn errors.Join(err, lost) // the lock still"},
	{"\tif deleted == 0 {\n\t\treturn ErrNotHeld\n\t}\n\treturn nil\n}\n", `	if deleted == 0 {
		return errors.Join(ErrNotHeld, lost)
	}
	return lost
}

type watch struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	ended  chan struct{}
}

// Context ends when the lock is unlocked or lost.
func (l *Lock) Context() context.Context {
	if w := l.watch.Load(); w != nil {
		return w.ctx
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(ErrNotHeld)
	return ctx
}

func (l *Lock) keep(ctx context.Context, token string, ttl time.Duration, sent time.Time) *watch {
	ctx, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	w := &watch{ctx, cancel, make(chan struct{})}
	go func() {
		defer close(w.ended)
		valid := ttl / 100 * 99
		expiry := time.AfterFunc(time.Until(sent.Add(valid)), func() {
			cancel(ErrLost)
		})
		defer expiry.Stop()
		for {
			select {
			case <-time.After(ttl / 3):
			case <-ctx.Done():
				return
			}
			sent := time.Now()
			extended, err := extend.Run(ctx, l.client, []string{key(l.name)},
				token, ttl.Milliseconds()).Int64()
			switch {
			case err != nil: // try again after another third
			case extended == 0:
				cancel(ErrLost)
			default:
				expiry.Reset(time.Until(sent.Add(valid)))
			}
		}
	}()
	return w
}
`},
}

// returnError accepts a missing key, which is no error.
const returnError = `	if err != nil && !errors.Is(err, redis.Nil) {
		return err
	}
`

// withToken adds the edits of exercise 2 that all tokens need: what remains is TryLock and the release.
func withToken(edits ...edit) []edit {
	return append([]edit{ownToken, ownField, ownNoField, ownReset}, edits...)
}

// acquireWith makes TryLock store the value of a Go expression.
func acquireWith(token string) edit {
	return edit{setHeld, "token := " + token + `
	taken, err := l.client.SetNX(ctx, key(l.name), token, ttl).Result()
	if taken {
		l.token = token
	}
	return taken, err
`}
}

// importing adds packages to the imports.
func importing(packages ...string) edit {
	text := "\t\"context\"\n"
	for _, p := range packages {
		text += "\t\"" + p + "\"\n"
	}
	return edit{"\t\"context\"\n", text}
}

// waitLoop is the body of Lock in exercise 4.
const waitLoop = `	for {
		taken, err := l.TryLock(ctx, ttl)
		if taken || err != nil {
			return err
		}
		left, err := l.client.PTTL(ctx, key(l.name)).Result()
		if err != nil {
			return err
		}
		// TODO step 1: notice a release, and not only the end of the lease.
		// TODO step 2: let Unlock wake the waiter.
		select {
		case <-time.After(max(left, time.Millisecond)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
`

// countsSleeps is the body of Lock in exercise 8.
const countsSleeps = `	left := time.Hour
	if deadline, ok := ctx.Deadline(); ok {
		left = time.Until(deadline)
	}
	// TODO: a call of TryLock takes time, too, and ctx may end in the middle of it.
	for ; left >= 0; left -= pause {
		taken, err := l.TryLock(context.WithoutCancel(ctx), ttl)
		if taken || err != nil {
			return err
		}
		time.Sleep(pause)
	}
	return context.DeadlineExceeded
`

// poll ends Lock, and is the method that the third hint of exercise 8 describes.
const poll = `}

func (l *Lock) poll(ctx context.Context, ttl time.Duration) error {
	for {
		taken, err := l.try(ctx, ttl)
		if taken || err != nil {
			return err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
`

package examine

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// limitedProgram is a correct lock without any word. Each word adds something that the lab has to cope with, or a bug.
type limitedProgram struct {
	*redis.Client
	words      []string
	key, token string
	held       bool
	until      time.Time // the end of the lease
	failures   int       // of all runs
	uses       int       // likewise
}

func (p *limitedProgram) has(word string) bool { return slices.Contains(p.words, word) }

func runLimitedProgram(words string) {
	options, err := redis.ParseURL(os.Getenv("REDIS_URL"))
	if err != nil {
		panic(err)
	}
	ctx, p := context.Background(), &limitedProgram{Client: redis.NewClient(options), words: strings.Split(words, "; ")}
	for {
		call, err := p.BLPop(ctx, 0, "lab:calls").Result()
		if err != nil {
			return
		}
		result, err := p.execute(ctx, call[1])
		if err != nil {
			p.failures++
			result = "error " + err.Error()
		}
		p.RPush(ctx, "lab:results", result)
	}
}

func (p *limitedProgram) execute(ctx context.Context, call string) (result string, err error) {
	name, argument, _ := strings.Cut(call, " ")
	var ttl, limit time.Duration
	_, _ = fmt.Sscan(argument, &ttl, &limit)
	switch name {
	case "new":
		if p.has("destructor") && p.held {
			_ = p.unlock(ctx)
		}
		p.key, p.token, p.held = "lock:"+argument, rand.Text(), p.held && p.has("remembers the holder")
		p.token = p.withTime(p.token)
		if p.has("blpop") {
			return "ok lock", nil
		}
		return "ok", nil
	case "unlock":
		return "ok", p.unlock(ctx)
	}
	start, previous := time.Now(), p.token
	if p.has("new tokens") { // otherwise, it fails late-unlock
		p.token = p.withTime(rand.Text())
	}
	acquired, err := p.wait(ctx, ttl*time.Millisecond, start.Add(limit*time.Millisecond))
	if p.has("new tokens") && !acquired {
		p.token = previous
	}
	if acquired && (!p.held || time.Now().After(p.until)) {
		p.until = start.Add(ttl * time.Millisecond)
	}
	p.held = p.held || acquired
	return strconv.FormatBool(acquired), err
}

// withTime returns a token with the time in it, if a word asks for that.
func (p *limitedProgram) withTime(random string) string {
	switch now := time.Now(); {
	case p.has("nanoseconds as token"):
		return fmt.Sprint(now.UnixNano())
	case p.has("seconds as token"):
		return fmt.Sprint(now.Unix())
	case p.has("times in token"):
		return fmt.Sprintf(`{"owner":%q,"since":%q,"until":%d}`, random, now.Format(time.RFC3339), now.Add(time.Minute).Unix())
	}
	return random
}

func (p *limitedProgram) wait(ctx context.Context, ttl time.Duration, end time.Time) (bool, error) {
	for {
		acquired, err := p.try(ctx, ttl)
		if acquired || err != nil || time.Until(end) < 200*time.Millisecond {
			return acquired, err
		}
		pause := time.Until(end) - 150*time.Millisecond
		if !p.has("ignores the lease") {
			pause = min(pause, max(p.PTTL(ctx, p.key).Val(), 10*time.Millisecond))
		}
		wakeUp := p.WithTimeout(time.Hour).Do(ctx, "blpop", p.key+":released", fmt.Sprintf("%.3f", pause.Seconds()))
		if err := wakeUp.Err(); err != nil && !errors.Is(err, redis.Nil) {
			return false, err
		}
	}
}

func (p *limitedProgram) try(ctx context.Context, ttl time.Duration) (bool, error) {
	expiry := []any{"px", ttl.Milliseconds()}
	switch p.uses++; {
	case p.has("breaker") && p.failures >= 3, p.has("wears out") && p.uses > 40:
		return false, errors.New("the circuit is open")
	case p.has("gives up after a command") && p.uses > 12:
		p.Exists(ctx, p.key)
		return false, errors.New("the circuit is open")
	case p.has("remembers the holder") && p.held:
		return false, nil
	case p.has("trusts its flag") && p.held, p.has("trusts its timer") && p.held && time.Now().Before(p.until):
		return true, nil
	case p.has("checks the drift") && time.Since(p.Time(ctx).Val()).Abs() > time.Minute:
		return false, errors.New("the clocks differ")
	case p.has("absolute expiry"):
		expiry = []any{"pxat", time.Now().Add(ttl).UnixMilli()}
	case p.has("lease in the value"):
		return p.takeOver(ctx, ttl)
	case p.has("time in another key"):
		p.Set(ctx, "last attempt", time.Now().UnixMilli(), 0)
	case p.has("removes an old lock"):
		if since, err := p.Get(ctx, "since").Int64(); err == nil && time.Since(time.UnixMilli(since)) > time.Hour {
			p.Del(ctx, p.key)
		}
		p.Set(ctx, "since", time.Now().UnixMilli(), ttl)
	case p.has("chooses a command at random"):
		p.Do(ctx, []string{"get", "exists"}[rand.Text()[0]%2], p.key)
	case p.has("shouts"):
		fmt.Print(noise)
		return false, errors.New(noise)
	}
	for p.has("never returns") {
		p.Get(ctx, p.key)
	}
	if p.has("retries after PING") && !p.held {
		p.token = rand.Text() // so only the retry can recognize the key
	}
	set := append([]any{"set", p.key, p.token, "nx", "get"}, expiry...)
	owner, err := p.Do(ctx, set...).Text()
	if p.has("retries after PING") && err != nil && !errors.Is(err, redis.Nil) && p.Ping(ctx).Err() == nil {
		owner, err = p.Do(ctx, set...).Text()
	}
	if errors.Is(err, redis.Nil) {
		return true, nil
	}
	if p.has("refuses with an error") && err == nil && owner != p.token {
		return false, errors.New("the lock is busy")
	}
	return owner == p.token, err
}

// takeOver acquires a lock whose value is the end of its lease.
func (p *limitedProgram) takeOver(ctx context.Context, ttl time.Duration) (bool, error) {
	const script = "if tonumber(redis.call('GET', KEYS[1]) or 0) > tonumber(ARGV[1]) then return 0 end redis.call('SET', KEYS[1], ARGV[2]) return 1"
	p.token = fmt.Sprint(time.Now().Add(ttl).UnixMicro())
	return p.Eval(ctx, script, []string{p.key}, time.Now().UnixMicro(), p.token).Bool()
}

func (p *limitedProgram) unlock(ctx context.Context) error {
	p.until = time.Time{}
	script := ifOwner
	fallsBack := p.has("plain delete after failures") && p.failures >= 3
	if p.has("plain delete") || fallsBack {
		script = ""
	}
	if p.has("header") {
		script = "#!lua\n" + script
	}
	if p.has("blpop") {
		script += "redis.call('RPUSH', KEYS[2], 1) redis.call('PEXPIRE', KEYS[2], 500) "
	}
	script += "return redis.call('DEL', KEYS[1])"
	run := func() error {
		return p.EvalSha(ctx, redis.NewScript(script).Hash(), []string{p.key, p.key + ":released"}, p.token).Err()
	}
	err := run()
	if redis.HasErrorPrefix(err, "NOSCRIPT") {
		p.ScriptLoad(ctx, script)
		err = run()
	}
	p.held = p.held && err != nil
	return err
}

// noise would clear a terminal, and fill it.
var noise = "\x1b[2J\aholds" + strings.Repeat(" noise\x1b[0m\n", 20_000)

// LimitedPrefix marks the behaviours of limitedProgram.
const LimitedPrefix = "limited: "

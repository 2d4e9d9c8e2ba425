package examine

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

// testProgram is a lock like stage 2, as a program in another language would be, except for its behaviour.
type testProgram struct {
	*redis.Client
	behaviour string

	irreproducible bool // it sends more and more commands
	attempts       int

	key, token string
	held       int       // how often the holder has acquired the lock
	ends       time.Time // of the lease, by our clock
	fence      int64
	script     string             // SHA-1 of one that releases the lock; "": there is none
	stop       context.CancelFunc // ends the renewal
}

const ReleaseScript = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"

func runProgram(behaviour string) {
	options, err := redis.ParseURL(os.Getenv("REDIS_URL"))
	if err != nil {
		panic(err)
	}
	ctx, p := context.Background(), &testProgram{Client: redis.NewClient(options), behaviour: behaviour, token: fmt.Sprint("token ", os.Getpid())}
	if behaviour == "irreproducible at first" {
		_, err := os.OpenFile(os.Getenv("STARTED"), os.O_CREATE|os.O_EXCL, 0o600)
		p.irreproducible = err == nil
	}
	if behaviour == "loads its script once" {
		p.script = p.ScriptLoad(ctx, ReleaseScript).Val()
	}
	if behaviour == "never loads its script" {
		p.script = redis.NewScript(ReleaseScript).Hash()
	}
	fmt.Println("this is a log")
	for {
		call, err := p.BLPop(ctx, 0, "lab:calls").Result()
		if err != nil {
			return // the lab has ended
		}
		word, argument, _ := strings.Cut(call[1], " ")
		result := p.execute(ctx, word, argument)
		if word == "try" {
			switch behaviour {
			case "exit":
				os.Exit(3)
			case "hang":
				select {}
			case "nonsense":
				result = "perhaps"
			case "unsupported":
				p.Do(ctx, "HPEXPIRE", p.key, 1000, "FIELDS", 1, "owner")
			case "two results":
				p.RPush(ctx, "lab:results", result)
			}
		}
		if behaviour == "unable" {
			result = "error there is no driver"
		}
		p.RPush(ctx, "lab:results", result)
	}
}

func (p *testProgram) execute(ctx context.Context, call, argument string) (result string) {
	var ttl, limit time.Duration
	_, _ = fmt.Sscan(argument, &ttl, &limit)
	ttl, limit = ttl*time.Millisecond, limit*time.Millisecond
	switch call {
	case "new":
		p.key, p.held = "lock:{"+argument+"}", 0
		if p.behaviour == "complete" {
			return "ok lock token lost"
		}
	case "try":
		acquired, err := p.try(ctx, ttl)
		if err != nil {
			return "error " + err.Error()
		}
		return fmt.Sprint(acquired)
	case "lock":
		return fmt.Sprint(p.wait(ctx, ttl, limit))
	case "unlock":
		p.unlock(ctx)
	case "token":
		return fmt.Sprint(p.fence)
	case "lost":
		return fmt.Sprint(time.Now().After(p.ends))
	}
	return "ok"
}

func (p *testProgram) try(ctx context.Context, ttl time.Duration) (acquired bool, err error) {
	if p.held > 0 && p.behaviour == "blocks its holder" {
		select {}
	}
	if p.held > 0 && p.behaviour != "refuses its holder" {
		p.held++ // it is reentrant
		return true, nil
	}
	switch p.behaviour {
	case "uses another server":
		return false, errors.New("connection refused")
	case "needs no server":
		return true, nil
	}
	for range p.attempts {
		p.Exists(ctx, p.key)
	}
	if p.irreproducible {
		p.attempts++
	}
	switch p.behaviour {
	case "loads its script once", "loads its script at the first release": // these pass late-unlock too
		p.token = rand.Text()
	case "fixed lease":
		ttl = 3 * time.Second
	case "subscribes", "subscribes in vain":
		subscription := p.Subscribe(ctx, p.key)
		defer subscription.Close()
		if _, err := subscription.Receive(ctx); err != nil {
			return false, err
		}
		if p.behaviour == "subscribes in vain" {
			return false, errors.New("there is no driver")
		}
	}
	began := time.Now()
	acquired, err = p.SetNX(ctx, p.key, p.token, ttl).Result()
	for p.behaviour == "waits in try" && !acquired && err == nil {
		time.Sleep(50 * time.Millisecond)
		acquired, err = p.SetNX(ctx, p.key, p.token, ttl).Result()
	}
	if !acquired && p.behaviour == "sleeps after a refusal" {
		time.Sleep(600 * time.Millisecond)
	}
	if err != nil && p.behaviour == "goes ahead if PING fails" {
		return p.Ping(ctx).Err() != nil, nil
	}
	if !acquired {
		return false, err
	}
	p.held, p.ends = 1, began.Add(ttl*9/10)
	switch p.behaviour {
	case "complete":
		p.fence = p.Incr(ctx, p.key+":fence").Val()
	case "renews":
		ctx, p.stop = context.WithCancel(ctx)
		go p.renew(ctx, p.key, ttl)
	}
	return true, nil
}

func (p *testProgram) renew(ctx context.Context, key string, ttl time.Duration) {
	for range time.Tick(ttl / 3) {
		if p.Get(ctx, key).Val() != p.token || !p.PExpire(ctx, key, ttl).Val() {
			return
		}
	}
}

// wait tries again when the lock is released, or when its lease has ended.
func (p *testProgram) wait(ctx context.Context, ttl, limit time.Duration) (acquired bool) {
	released := p.Subscribe(ctx, p.key)
	defer released.Close()
	for end := time.Now().Add(limit); time.Now().Before(end); {
		if acquired, _ := p.try(ctx, ttl); acquired {
			return true
		}
		select {
		case <-released.Channel():
		case <-time.After(min(time.Until(end), p.PTTL(ctx, p.key).Val())):
		}
	}
	return false
}

func (p *testProgram) unlock(ctx context.Context) {
	if p.held--; p.held > 0 {
		return
	}
	p.held = 0
	if p.stop != nil {
		p.stop()
	}
	if p.behaviour == "loads its script at the first release" && p.script == "" {
		p.script = p.ScriptLoad(ctx, ReleaseScript).Val()
	}
	if p.script != "" {
		p.EvalSha(ctx, p.script, []string{p.key}, p.token)
		return
	}
	if p.Get(ctx, p.key).Val() == p.token {
		p.Del(ctx, p.key)
		if p.behaviour == "complete" {
			p.Publish(ctx, p.key, "released")
		}
	}
}

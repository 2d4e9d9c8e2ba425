package examine

import (
	"context"
	"crypto/sha1"
	"fmt"
	"strings"
	"sync"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/faultsim"
)

// scriptLog notices a lock that gets NOSCRIPT and never sends the script. A timeline can't show that, because it leaves
// out such an EVALSHA. The log watches only trials, where no fault or pause keeps a lock from sending the script.
type scriptLog struct {
	mu      sync.Mutex
	missing map[string]bool // by SHA-1
	latest  *string         // the last of those; nil: there was none since Unlock began
}

func (l *scriptLog) watch(client redis.UniversalClient) redis.UniversalClient {
	l.missing = map[string]bool{}
	client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		err := send(ctx, cmds)
		for _, cmd := range cmds {
			if len(cmds) == 1 { // a single command doesn't have its error yet
				l.record(cmd, err)
			} else {
				l.record(cmd, cmd.Err())
			}
		}
		return err
	}))
	return client
}

func (l *scriptLog) record(cmd redis.Cmder, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	args := cmd.Args()
	if len(args) < 3 {
		return
	}
	switch first := faultsim.ArgText(args[1]); {
	case redis.HasErrorPrefix(err, "NOSCRIPT"):
		l.latest = new(strings.ToLower(first))
		l.missing[*l.latest] = true
	case cmd.Name() == "eval", cmd.Name() == "eval_ro":
		l.sent(first)
	case cmd.Name() == "script" && strings.EqualFold(first, "load"):
		l.sent(faultsim.ArgText(args[2]))
	}
}

// sent also takes a script for the latest missing one, because a lock may begin with an empty or outdated hash.
func (l *scriptLog) sent(script string) {
	delete(l.missing, fmt.Sprintf("%x", sha1.Sum([]byte(script))))
	if l.latest != nil {
		delete(l.missing, *l.latest)
	}
}

// beginUnlock keeps the release's script from counting as that of a renewal.
func (l *scriptLog) beginUnlock() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.latest = nil
}

func (l *scriptLog) hasUnsent() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.missing) > 0
}

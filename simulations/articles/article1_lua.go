package articles

import (
	"context"

	"github.com/redis/go-redis/v9"
)

// unlockScript is created once for each process. Creating it sends nothing to Redis.
var unlockScript = redis.NewScript(unlockSource)

// lua is article 1, part 3: the lock of part 2, with the release in a script. Unlock ignores the reply 0,
// so a holder never learns that its lease had ended while it worked.
type lua struct{ owner }

func (l *lua) Unlock(ctx context.Context) error {
	return unlockScript.Run(ignoreCancel(ctx), l.client, []string{l.key}, l.value()).Err()
}

package shopcheck

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop"
)

func TestOnlyABrokenRuleIsPrinted(t *testing.T) {
	sellWithoutLock := func(ctx context.Context, _ *redis.Client, db shop.DB, order shop.Order) error {
		return shop.Sell(ctx, db, order)
	}
	handlers := map[string]Buy{
		"refuses":  func(context.Context, *redis.Client, shop.GuardedDB, shop.Order) error { return shop.ErrBusy },
		"pretends": func(context.Context, *redis.Client, shop.GuardedDB, shop.Order) error { return nil },
		"panics":   func(context.Context, *redis.Client, shop.GuardedDB, shop.Order) error { panic("on purpose") },
		"hangs": func(ctx context.Context, _ *redis.Client, _ shop.GuardedDB, _ shop.Order) error {
			<-ctx.Done()
			return ctx.Err()
		},
		"leaves its key": func(ctx context.Context, client *redis.Client, db shop.GuardedDB, order shop.Order) error {
			client.SetNX(ctx, "lock:{stock}", "token", time.Minute)
			return OnPlain(sellWithoutLock)(ctx, client, db, order)
		},
	}
	for _, c := range []struct {
		situation     Situation
		handler, rule string
	}{
		{slowAlone(), "refuses", "Serve a buyer who comes alone"},
		{slowAlone(), "leaves its key", ""},
		{slowAlone(), "pretends", ""},
		{slowAlone(), "panics", ""},
		{outage(), "pretends", "Return nil only if"},
		{outage(), "leaves its key", "Never oversell"},
		{outage(), "hangs", ""},
		{slowClick(), "pretends", ""},
		{retryAfterCrash(), "refuses", ""}, // it fails without a crash
		{retryAfterError(), "hangs", ""},
	} {
		t.Run(c.situation.Name+"/"+c.handler, func(t *testing.T) {
			handler := Handler{New: func(int) Buy { return handlers[c.handler] }}
			result, err := Exercise{}.Check(t, handler, c.situation, "")
			require.NoError(t, err)
			require.NotEmpty(t, result.Failure)
			_, rule, printed := strings.Cut(result.Failure, "The rule: ")
			require.Equal(t, c.rule != "", printed, result.Failure)
			require.Contains(t, rule, c.rule)
		})
	}
}

package workshop

import (
	"slices"
	"testing"

	"redislocklab/simulations/internal/support/testlevel"
)

const (
	wrongKey      = "The release used a different key from the acquisition"
	unstoredToken = "TryLock stores the token that Unlock compares, and that a match leads to DEL"
	noPublish     = "release sent no PUBLISH"
	pausedWrite   = "no check of the lock can prevent that step"
	differentKeys = "different idempotency keys"
)

// An answer without advice is a near miss, which must get none.
func TestAdviceAppearsOnlyWhereItIsTrue(t *testing.T) {
	testlevel.Long(t)
	checkAnswers(t, slices.Concat(refusedReleases(), silentReleases(), wrongSalesAndPayments()))
}

func refusedReleases() []answer {
	const keys, bothKeys = "[]string{key(l.name)}", `"lock: not held" after it tried to release "stock" instead of "lock:{stock}"`
	reversed := edit{"new unlock.lua", "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"}
	scriptSetsName := edit{"body acquire", `const set = "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2])"
		err := l.client.Eval(ctx, set, []string{l.name}, token, ttl.Milliseconds()).Err()
		if errors.Is(err, redis.Nil) {
			return false, nil
		}
		return err == nil, err
		`}
	all := []answer{
		{exercise: 2, name: "a constant in the key", advice: "this value is the owner token", edits: []edit{{`key(l.name), token,`, `key(l.name), "held",`}}},
		{exercise: 2, name: "another token is stored", advice: unstoredToken, edits: []edit{{"l.token = token", "l.token = rand.Text()"}}},
		{exercise: 2, name: "a reversed comparison", advice: unstoredToken, edits: []edit{{"owner != token", "owner == token"}}},
		{exercise: 2, name: "a failed Unlock loses the token", edits: []edit{{"owner, err := l.client.Get", "l.token = rand.Text()\nowner, err := l.client.Get"}}},
		{exercise: 2, name: "no command", edits: []edit{{"body release", "return 0, nil\n"}}},
		{exercise: 2, name: "GET of the name", advice: wrongKey, story: bothKeys, edits: []edit{{"Get(ctx, key(l.name))", "Get(ctx, l.name)"}}},
		{exercise: 2, name: "DEL of the name", advice: wrongKey, story: bothKeys, edits: []edit{{"Del(ctx, key(l.name))", "Del(ctx, l.name)"}}},
		{exercise: 3, name: "the name as the key", advice: wrongKey, story: bothKeys, edits: []edit{{keys, "[]string{l.name}"}}},
		{exercise: 3, name: "SET of the name", advice: wrongKey, story: `instead of "stock"`, edits: []edit{{`"SET", key(l.name)`, `"SET", l.name`}}},
		{exercise: 3, name: "a script sets the name", advice: wrongKey, story: `instead of "stock"`, edits: []edit{scriptSetsName}},
		{exercise: 3, name: "both scripts use the name", edits: []edit{scriptSetsName, reversed, {keys, "[]string{l.name}"}}},
		{exercise: 3, name: "a reversed comparison", edits: []edit{reversed}},
		{exercise: 3, name: "a second key", edits: []edit{reversed, {keys, "[]string{key(l.name), l.name}"}}},
		{exercise: 3, name: "the right key comes second", edits: []edit{{keys, "[]string{l.name, key(l.name)}"}}},
		{exercise: 3, name: "no keys", edits: []edit{{keys, "[]string{}"}, {"new unlock.lua", "return 0"}}},
		{exercise: 3, name: "DEL of a second key", edits: []edit{reversed, {"return unlockScript", "defer l.client.Del(ctx, l.name)\nreturn unlockScript"}}},
	}
	for i := range all {
		all[i].solved, all[i].breaks = true, "the contract"
	}
	return all
}

// The list wakeUps has the answers that publish inside a script or on another channel.
func silentReleases() []answer {
	silent := edit{publishOf4, "return nil"}
	all := []answer{
		{name: "no PUBLISH", advice: noPublish, edits: []edit{silent}},
		{name: "no PUBLISH for a pattern", advice: noPublish, edits: []edit{silent, {".Subscribe(", ".PSubscribe("}}},
		{name: "a closed subscription", edits: []edit{silent, {"defer wake.Close()", "wake.Receive(ctx)\nwake.Close()"}, {"wake.ChannelWithSubscriptions()", "make(chan int)"}}},
		{name: "an ignored message", edits: []edit{{"wake.ChannelWithSubscriptions()", "make(chan int)"}}},
		{name: "only polling", edits: []edit{silent, {"body Lock", `for {
			if taken, err := l.TryLock(ctx, ttl); taken || err != nil {
				return err
			}
			select {
			case <-time.After(3 * time.Second):
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		`}}},
	}
	for i := range all {
		all[i].exercise, all[i].solved, all[i].breaks = 4, true, "handoff"
	}
	return all
}

func wrongSalesAndPayments() []answer {
	const write, transact, key = "if err := tx.SetStock(ctx, stock-1);", "return shop.Transact(", "rand.Text()"
	const checkBetweenCommits = `if has, err := db.HasTicket(ctx, order.Buyer); has || err != nil {
			return shop.ErrSoldOut
		}
		if stock, err := db.Stock(ctx); stock == 0 || err != nil {
			return shop.ErrSoldOut
		}
		if ok, err := db.DecrementStock(ctx); !ok || err != nil {
			return shop.ErrSoldOut
		}
		if err := lock.Context().Err(); err != nil {
			return err
		}
		return db.AddTicket(ctx, order.Buyer)
		`
	return []answer{
		{exercise: 14, name: "the starter", breaks: "long-pause"},
		{exercise: 14, name: "a check before the write", breaks: "long-pause", advice: pausedWrite, edits: []edit{
			{write, "if err := lock.Context().Err(); err != nil {\nreturn err\n}\n" + write},
		}},
		{exercise: 14, name: "the lock's context", breaks: "long-pause", advice: pausedWrite, edits: []edit{{transact, "ctx = lock.Context()\n" + transact}}},
		{exercise: 14, name: "an ignored rejection", breaks: "long-pause", edits: []edit{{write, "if _, err := tx.DecrementStock(ctx);"}}},
		{exercise: 14, name: "a check between two commits", breaks: "long-pause", edits: []edit{{transact, checkBetweenCommits + transact}}},
		{exercise: 14, name: "oversold without a pause", breaks: "last-ticket", edits: []edit{{`"stock")`, "order.Buyer)"}}},
		{exercise: 15, name: "the starter", breaks: "failed-call"},
		{exercise: 15, name: "a partly random key", breaks: "failed-call", advice: differentKeys, edits: []edit{{key, "payment.OrderID + " + key}}},
		{exercise: 15, name: "no key", breaks: "failed-call", edits: []edit{{key, key + "[:0]"}}},
		{exercise: 15, name: "the right key before the commit", breaks: "gives-up", edits: []edit{{key, "payment.OrderID + " + key + "[:0]"}}},
		{exercise: 15, name: "twice the amount", breaks: "same-order", edits: []edit{{"return provider.Pay", "payment.Amount *= 2\nreturn provider.Pay"}}},
	}
}

package workshop

import "slices"

func timeout(d string) string {
	return "ctx, cancel := context.WithTimeout(ctx, " + d + "); defer cancel()\n"
}

// handlersThatBreakOneRule makes each mistake in every exercise whose task rules it out.
func handlersThatBreakOneRule() (all []handlerAnswer) {
	const (
		orError    = "err != nil { return err }"
		guarded    = "return shop.SellWithConditionalUpdate(ctx, db, order)\n"
		comesAlone = "Serve a buyer who comes alone"
		oneEach    = "Sell at most one ticket to each buyer"
	)
	ignoresError := swap(stage5Lock, orError, "err != nil {}")
	for exercise, sale := range map[int]string{9: sell, 10: sell, 11: checkBuyer + sell, 12: sell, 13: checkBuyer + sell, 14: guarded} {
		all = append(all,
			handlerAnswer{exercise, "has a timeout of 2s", timeout("2*time.Second") + stage3Lock + sale, "slow-alone", comesAlone},
			handlerAnswer{exercise, "returns nil if Lock fails", swap(stage5Lock, "return err", "return nil") + sale, "outage", "not stored"},
		)
		if sale != guarded { // otherwise the sale needs no lock
			all = append(all, handlerAnswer{exercise, "ignores the error of Lock", ignoresError + sale, "outage", oversold})
		}
	}

	onBuyer := func(lock string) string { return "{" + swap(lock, `"stock"`, "order.Buyer") + "}\n" }
	failsOpen := swap(buyerLock, "err != nil || !taken", "err == nil && !taken")
	shortLease := swap(buyerLock, "ttl", "time.Second")
	for _, exercise := range []int{11, 13} {
		all = append(all, []handlerAnswer{
			{exercise, "goes on without the buyer's lock", failsOpen + checkBuyer + stage5Lock + sell, "error-click", oneEach},
			{exercise, "goes on without the buyer's lock, and never waits", failsOpen + checkBuyer + stage3Lock + sell, "error-click", oneEach},
			{exercise, "ignores the error of the buyer's Lock", onBuyer(ignoresError) + checkBuyer + stage5Lock + sell, "outage-click", oneEach},
			{exercise, "locks the buyer for 1s", shortLease + checkBuyer + stage5Lock + sell, "slow-click", oneEach},
			{exercise, "locks the buyer for 1s, and never waits", shortLease + checkBuyer + stage3Lock + sell, "slow-click", oneEach},
		}...)
	}

	// This lock has a watchdog, and is released only after the results that the handler expects.
	keptAfterError := func(name, sale string) string {
		return "lock := renewal.New(client, " + name + "); taken, err := lock.TryLock(ctx, ttl)\n" + orBusy +
			"err = func() error {" + sale + "}()\n" +
			"if err == nil || err == shop.ErrSoldOut || err == shop.ErrHasTicket || err == shop.ErrBusy { lock.Unlock(ctx) }\nreturn err"
	}
	const lockedSale = checkBuyer + "return shop.SellWithLock(ctx, client, db, order)\n"
	longLease := swap(buyerLock, "ttl", "10*time.Minute")
	return slices.Concat(all, []handlerAnswer{
		{11, "keeps the buyer's lock after an error", keptAfterError("order.Buyer", lockedSale), "error-retry", comesAlone},
		{13, "keeps the buyer's lock after an error", keptAfterError("order.Buyer", lockedSale), "error-retry", comesAlone},
		{14, "keeps the lock after a failed commit", keptAfterError(`"stock"`, guarded), "commit-retry", comesAlone},
		{13, "locks the buyer for ten minutes", longLease + lockedSale, "retry", "sell again within a minute"},
		{14, "locks the buyer for ten minutes", longLease + guarded, "retry", "sell again within a minute"},
		{14, "has a timeout of one lease", timeout("ttl") + guarded, "long-sale", comesAlone},
	})
}

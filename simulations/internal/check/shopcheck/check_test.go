package shopcheck

import (
	"context"
	"errors"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/shop"
)

func TestTable(t *testing.T) {
	const twice, unsold, none = SoldTwice, NotSold, NotApplicable
	want := map[string][6]Mark{ // simultaneous, slow, pause, crash, failover, commit
		"no-lock":     {twice, twice, twice, twice, none, twice},
		"mutex":       {twice, twice, twice, twice, none, twice},
		"stage3":      {Right, twice, twice, Right, twice, twice},
		"stage5":      {Right, Right, twice, Right, twice, twice},
		"write-token": {Right, Right, twice, Right, twice, twice},
		"token":       {Right, Right, Right, Right, twice, Right},
		"update":      {Right, Right, Right, Right, none, Right},
		"script":      {Right, Right, unsold, unsold, twice, unsold},
		"script-id":   {Right, Right, Right, unsold, twice, unsold},
	}
	for _, h := range Handlers() {
		for i, s := range Situations() {
			t.Run(h.Name+"/"+s.Name, func(t *testing.T) {
				if h.Name != "stage3" && h.Name != "script" {
					testlevel.Long(t)
				}
				result, mark, err := ExploreCell(t, h, s)
				require.NoError(t, err)
				require.Equal(t, want[h.Name][i], mark, Timeline(result))
				require.False(t, result.Random || result.Ambiguous, "the table claims every interleaving")
				require.NotEmpty(t, result.Trace)
			})
		}
	}
}

func TestDamage(t *testing.T) {
	s := Situation{Stock: 2, Requests: Requests("Ann", "Bob"), MinSales: 1}
	ann, none := []bool{true, false}, []bool{false, false}
	for want, outcome := range map[string]Outcome{
		"":                                      {0, []string{"Ann", "Bob"}, ann},
		"3 tickets sold, but there were only 2": {0, []string{"Ann", "Bob", "Cy"}, ann},
		"Ann has 2 tickets, but each buyer may have only 1":               {0, []string{"Ann", "Ann"}, ann},
		"a sale to Ann was reported but not stored":                       {1, []string{"Bob"}, ann},
		"the stock went from 2 to 2, but the number of tickets sold is 1": {2, []string{"Ann"}, ann},
		"0 of 2 requests succeeded, but at least 1 must":                  {2, nil, none},
	} {
		require.Equal(t, want, s.Damage(outcome))
	}
}

func TestUniqueKey(t *testing.T) {
	for _, unique := range []bool{false, true} {
		s := Situation{Stock: 2, Requests: Requests("Ann", "Ann"), UniqueKey: unique, MinSales: 1, Bounds: Within(0, 0)}
		result, err := Explore(t, Handler{New: shared(withConditionalUpdate)}, s)
		require.NoError(t, err)
		require.Equal(t, unique, result.Failure == "", Timeline(result))
	}
}

// Each process sees its own write, and never that of the other one, which is rolled back.
func TestTransactionsReadCommittedData(t *testing.T) {
	buy := OnPlain(func(ctx context.Context, _ *redis.Client, db shop.DB, _ shop.Order) error {
		return db.Transaction(ctx, func(tx shop.Tx) error {
			before, _ := tx.Stock(ctx)
			_ = tx.SetStock(ctx, 7)
			inside, _ := tx.Stock(ctx)
			outside, _ := db.Stock(ctx)
			require.Equal(t, []int{1, 7, 1}, []int{before, inside, outside})
			require.NotImplements(t, (*shop.GuardedTx)(nil), tx)
			return errors.New("roll back")
		})
	})
	result, err := Explore(t, Handler{New: shared(buy)}, Situation{Stock: 1, Requests: Requests("Ann", "Bob"), Bounds: Within(0, 0)})
	require.NoError(t, err)
	require.Empty(t, result.Failure)
	require.Contains(t, Timeline(result), "waits for the row")
}

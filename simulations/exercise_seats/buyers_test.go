package seats

import (
	"context"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/locktest"
)

func TestTwoBuyers(t *testing.T) {
	t.Skip("TODO 1: remove this line")
	locktest.Explore(t, func(run *locktest.Run) {
		db := newDatabase(map[string]int{"free": 3})
		// TODO 2: add two processes, in which "ann" and "bob" each book
		// two seats. TestOneBuyer shows how. Ignore book's error, because
		// it does not tell you whether the seats were booked.

		run.Wait()
		// TODO 3: replace the next line with an assertion: call run.Errorf
		// if db.rows has more booked seats than there were.
		_ = db
	}, locktest.Preemptions(1)) // One interruption per run keeps it quick.
}

// One process does not show the bug, so this test passes already.
func TestOneBuyer(t *testing.T) {
	locktest.Explore(t, func(run *locktest.Run) {
		db := newDatabase(map[string]int{"free": 3})
		run.Process(func(ctx context.Context, client *redis.Client) {
			require.NoError(run, book(ctx, client, db, "ann", 2))
			err := book(ctx, client, db, "bob", 2)
			require.ErrorIs(run, err, errSoldOut)
			require.NoError(run, book(ctx, client, db, "bob", 1))
		})
		run.Wait()
		want := map[string]int{"free": 0, "ann": 2, "bob": 1}
		require.Equal(run, want, db.rows)
	}, locktest.MaxPause(time.Second)) // A longer pause could make book fail.
}

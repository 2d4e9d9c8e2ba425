// Exercise 16: run a job once.
//
// Each of three instances calls RunJob once a minute, with the scheduled hour in UTC as the period.
// Their clocks differ by a few seconds. The report of each hour should go out once, but it
// arrives again and again. shop.Reports is in simulations/shop/job.go.
//   - Without a fault, start the report of each period exactly once.
//   - A report can take up to 90 seconds.
//   - An instance can crash, and a call or a command to Redis can fail. Send or IsDone can fail
//     for a whole minute. Send the report within five minutes anyway. Each crash and each
//     failure may cause one more start.
package exercise

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/shop"
	renewal "redislocklab/stage5_renewal"
)

const ttl = 10 * time.Second

// RunJob sends the report of a period. Its caller only logs an error.
func RunJob(
	ctx context.Context, client *redis.Client,
	reports shop.Reports, period string,
) error {
	// TODO: find the mistake, and correct it.
	work := func(ctx context.Context) error {
		return reports.Send(ctx, period)
	}
	return renewal.WithLock(ctx, client, "report", ttl, 0, work)
}

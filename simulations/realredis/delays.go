package realredis

import (
	"sync"
	"time"

	"redislocklab/simulations/judge"
)

const (
	heartbeat    = 10 * time.Millisecond
	slowestReply = judge.Promptly / 2 // a free lock needs two round trips to reach a waiter
)

// delays measures how long a busy machine has held up this process, and the replies of the servers. The clock of a run
// does not notice a delay that ends before the next event is due, but a watchdog or a waiter does.
type delays struct {
	mu           sync.Mutex
	lastBeat     time.Time
	longestStall time.Duration // of this process
	longestReply time.Duration
}

// measureDelays measures until stop is called.
func measureDelays() (d *delays, stop func()) {
	d = &delays{lastBeat: time.Now()}
	stopped := make(chan struct{})
	go func() {
		for {
			select {
			case <-time.After(heartbeat):
				d.beat()
			case <-stopped:
				return
			}
		}
	}()
	return d, func() { close(stopped) }
}

// reset forgets the delays so far.
func (d *delays) reset() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.lastBeat, d.longestStall, d.longestReply = time.Now(), 0, 0
}

func (d *delays) beat() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.longestStall = max(d.longestStall, time.Since(d.lastBeat)-heartbeat)
	d.lastBeat = time.Now()
}

// replied records the reply to a request that was sent at that time.
func (d *delays) replied(sent time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.longestReply = max(d.longestReply, time.Since(sent))
}

// exceed reports whether this process has stalled for longer than stall, or a reply has taken longer than reply.
func (d *delays) exceed(stall, reply time.Duration) bool {
	d.beat() // a stall may have ended just now
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.longestStall > stall || d.longestReply > reply
}

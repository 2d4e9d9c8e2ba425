package world

import "time"

// burst counts the replies that a process has received, each as soon as it had sent the command, and each command as
// soon as it had received the reply before.
type burst struct {
	last    time.Duration // when the last reply arrived
	replies int
}

const (
	maxBurst  = 10 // for each server; a lock needs fewer commands to be acquired and released
	slowReply = 100 * time.Millisecond
)

// loopDelay is how long the reply to a command takes that was sent at that time. Time passes only while all goroutines
// are blocked, so a lock that tries again and again without a pause would stop the clock. After maxBurst replies, each
// takes some time.
func (a *Actor) loopDelay(sent time.Duration) (delay time.Duration) {
	if sent != a.burst.last {
		a.burst.replies = 0
	}
	a.burst.replies++
	if a.burst.replies > maxBurst*len(a.process.Clients) {
		delay = slowReply
	}
	a.burst.last = a.world.now() + a.process.Delay() + delay
	return delay
}

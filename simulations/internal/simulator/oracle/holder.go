package oracle

import "time"

// Holder is a process as the oracle sees it. Only the oracle changes the fields marked *. The others are
// also changed by package world, which calls the lock. The scheduler neither reads nor writes them.
type Holder struct {
	Name string
	TTL  time.Duration // the lease for the last call of TryLock or Lock

	Inside  bool          // in the critical section: from its lock's success until Unlock, a reported loss, or a crash
	Entered time.Duration // when it last entered
	Fence   int64         // the fencing token of its lock
	Fences  bool          // its lock has fencing tokens

	Waits     bool          // in Lock
	BudgetEnd time.Duration // when the time limit of that wait ends

	acquiring  bool   // in TryLock or Lock
	silentCall string // "TryLock" or "Lock" if its last attempt has sent no command; read only when that call returns

	Far       bool // its connection to Redis is slow or interrupted
	Stopped   bool // paused
	StoppedAt time.Duration
	Dead      bool // crashed
	Died      time.Duration

	Epoch    int           // * counts the acquisitions of the lock, by any process; this is its own latest
	Acquired time.Duration // * when that was
	asked    time.Duration // * when the attempt began that led to it; the lease may count from then

	// * Owned: it has owned the lock at some time since its last call of TryLock or Lock began.
	Owned bool

	// * HadLock: it has owned the lock since before its last call of TryLock or Lock began.
	HadLock bool

	// * TakenBy is the process whose command has let others in after this one had become the owner in that call, and
	// before its lock reported success; nil: none has. See admission.go.
	TakenBy *Holder

	// * Lost: another process removed its lock, or the lease ended, before it called Unlock. Reset when it owns the lock
	// again, even if its caller does not know that.
	Lost bool

	// * Knows: its lock reported the loss. Reset when it owns the lock again.
	Knows bool

	// * Believes: its lock reported success, and since then no loss; its Unlock has neither released
	// the lock nor returned.
	Believes bool

	// * Has: its lock reported success, and has not reported a release yet.
	Has bool

	// * GivesBack: its own command deleted the key on one of several servers. Leases that end on the
	// others before it reaches them are no loss.
	GivesBack bool

	// GaveBack: its own command released the lock, and Redis can remember that until then, one TTL
	// later. Reset when its lock receives the reply, or owns the lock again.
	GaveBack time.Duration

	// LostOne excuses a lock that was not released: the last request never arrived. The world resets it when a
	// command of a later call is carried out. A call that sends nothing also resets it, because it did not try.
	LostOne bool

	// Delayed excuses a loss that was reported too early: a command or its reply was lost or late, or the
	// process has been paused. Reset by a call of TryLock or Lock, and by the next command on the lock's key
	// that is on time, unless the call that was delayed sends it (see StaysDelayed).
	Delayed bool
}

// hasLeft reports whether it has called Unlock or was told of a loss, and its lock has not reported a release yet.
func (h *Holder) hasLeft() bool { return h.Has && !h.Inside }

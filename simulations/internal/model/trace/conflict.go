package trace

import (
	"maps"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// Conflict says how an event breaks a promise.
type Conflict struct {
	Kind    ConflictKind `json:"kind"`
	Process string       `json:"process,omitempty"` // whose lock, call or write it concerns: "B"; "" if that is no single process
}

// ConflictKind is the kind of a conflict.
type ConflictKind string

const (
	KeyOverwritten  ConflictKind = "key overwritten"   // another process overwrote Process's key
	KeyDeleted      ConflictKind = "key deleted"       // another process deleted Process's key
	LeaseChanged    ConflictKind = "lease changed"     // another process changed Process's lease
	ShortLease      ConflictKind = "short lease"       // Process's lease is shorter than the TTL it requested
	Overlap         ConflictKind = "overlap"           // Process is in the critical section, too
	NeverAcquired   ConflictKind = "never acquired"    // Process enters, and Redis never granted it the lock
	LossNotReported ConflictKind = "loss not reported" // Process lost the lock, and its lock did not report that
	LostKeyIgnored  ConflictKind = "lost key ignored"  // Redis lost Process's key long ago, and its lock did not report that
	FalseLoss       ConflictKind = "false loss"        // the lock reports a loss, and Process still holds it
	NeedlessLoss    ConflictKind = "needless loss"     // Process lost the lock, although it could reach Redis
	OwnKey          ConflictKind = "own key"           // Process cannot acquire the lock because it owns the key
	HeldByDead      ConflictKind = "held by dead"      // a caller is refused: the key of Process outlives its TTL
	OutlivesOwner   ConflictKind = "outlives owner"    // Process crashed, and its key outlives its TTL
	NotReleased     ConflictKind = "not released"      // Process exited without releasing the lock
	NeverExpires    ConflictKind = "never expires"     // like NotReleased, and the key never expires
	ReleaseDenied   ConflictKind = "release denied"    // Process released the lock, and Unlock reports that it did not
	WaitTooLong     ConflictKind = "wait too long"     // Process's wait exceeded its timeout
	StillWaiting    ConflictKind = "still waiting"     // like WaitTooLong, and the wait has not returned
	GaveUpEarly     ConflictKind = "gave up early"     // Process stopped waiting before its timeout, without a Redis error
	FreeTooLong     ConflictKind = "free too long"     // the lock stayed free while a process waited for it
	EndlessCall     ConflictKind = "endless call"      // a call does not return, or sends commands without end
	SendsAfterEnd   ConflictKind = "sends after end"   // Process still sends commands after its program has returned
	StaleWrite      ConflictKind = "stale write"       // Process's write was accepted after a newer holder's
)

// conflictWords are the conflicts as a reader sees them beside the event; %s is the process.
var conflictWords = map[ConflictKind]string{
	KeyOverwritten:  i18n.Mark("was %s's"),
	KeyDeleted:      i18n.Mark("was %s's"),
	LeaseChanged:    i18n.Mark("is %s's"),
	ShortLease:      i18n.Mark("too early"),
	Overlap:         i18n.Mark("so is %s"),
	NeverAcquired:   i18n.Mark("not its own"),
	LossNotReported: i18n.Mark("not told"),
	LostKeyIgnored:  i18n.Mark("%s not told"),
	FalseLoss:       i18n.Mark("it is not"),
	NeedlessLoss:    i18n.Mark("needless"),
	OwnKey:          i18n.Mark("%s's own"),
	HeldByDead:      i18n.Mark("dead"),
	OutlivesOwner:   i18n.Mark("too long"),
	NotReleased:     i18n.Mark("left behind"),
	NeverExpires:    i18n.Mark("forever"),
	ReleaseDenied:   i18n.Mark("it was"),
	WaitTooLong:     i18n.Mark("too late"),
	StillWaiting:    i18n.Mark("waits on"),
	GaveUpEarly:     i18n.Mark("too early"),
	FreeTooLong:     i18n.Mark("too late"),
	EndlessCall:     i18n.Mark("never ends"),
	SendsAfterEnd:   i18n.Mark("still"),
	StaleWrite:      i18n.Mark("too old"),
}

// ConflictKinds returns all kinds of conflicts.
func ConflictKinds() []ConflictKind { return slices.Sorted(maps.Keys(conflictWords)) }

// String describes the conflict in a few words, in the language of the output: "was B's"; "" if there is none.
func (c Conflict) String() string { return c.format(i18n.Lookup(conflictWords[c.Kind])) }

// format fills in the process, which only some of the words name.
func (c Conflict) format(words string) string { return strings.Replace(words, "%s", c.Process, 1) }

// SetConflict records that the event breaks a promise, together with an earlier event: Against.
func (e *Event) SetConflict(c Conflict, against int) {
	e.Conflict, e.Against = c, against
}

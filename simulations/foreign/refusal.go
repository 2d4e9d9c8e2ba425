package foreign

// Refusal is the error for a lock that cannot be judged.
type Refusal struct {
	Sentence string // the reason, in the language of the output
	Compiler string // the full output of the compiler, if that is the reason
	Adapter  string // with which the lock can be judged: PackageAdapter or ProgramAdapter; "": none helps
	Cause    Cause
}

func (r *Refusal) Error() string { return r.Sentence }

// Cause is the kind of a Refusal.
type Cause int

// The causes of a Refusal.
const (
	NoSource       Cause = iota + 1 // the folder or the file is missing or unreadable, or has no Go code
	InvalidPackage                  // the go command cannot load a package, and names no line
	CompilerError                   // Refusal.Compiler has the errors
	FailedDownload                  // of a required module; this is not the fault of the lock
	NoModule                        // an adapter has no go.mod
	NewerGo                         // than the one that runs the lab
	OtherClient                     // than go-redis v9
	NotRebuildable                  // a package main, or one with cgo or assembly
	NoEntrypoint                    // the function New or Subject is missing, or has another type
)

func refuse(cause Cause, sentence string) error { return refuseWithout("", cause, sentence) }

// refuseWithout returns a Refusal that this adapter avoids.
func refuseWithout(adapter string, cause Cause, sentence string) error {
	return &Refusal{Sentence: sentence, Adapter: adapter, Cause: cause}
}

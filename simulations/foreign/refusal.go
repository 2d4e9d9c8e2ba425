package foreign

import "redislocklab/simulations/internal/cause"

// Refusal is the error for a lock that cannot be judged.
type Refusal struct {
	Sentence string // the reason, in the language of the output
	Compiler string // the full output of the compiler, if that is the reason
	Adapter  string // with which the lock can be judged: PackageAdapter or ProgramAdapter; "": none helps
	kind     refusalKind
}

func (r *Refusal) Error() string { return r.Sentence }

// Cause returns "" if no decision depends on the kind of refusal.
func (r *Refusal) Cause() cause.Cause {
	switch {
	case r.Compiler != "":
		return cause.DoesNotCompile
	case r.Adapter != "":
		return cause.NeedsAdapter
	case r.kind == noSource:
		return cause.NoSource
	}
	return ""
}

// refusalKind lets tests tell refusals apart without their wording.
type refusalKind int

const (
	noSource       refusalKind = iota + 1 // the folder or the file is missing or unreadable, or has no Go code
	invalidPackage                        // the go command cannot load a package, and names no line
	compilerError                         // Refusal.Compiler has the errors
	downloadError                         // of a required module; this is not the fault of the lock
	noModule                              // an adapter has no go.mod
	newerGo                               // than the one that runs the lab
	wrongClient                           // than go-redis v9
	notRebuildable                        // a package main, or one with cgo or assembly
	noEntrypoint                          // the function New or Subject is missing, or has another type
)

func refuse(kind refusalKind, sentence string) error { return refuseWithout("", kind, sentence) }

// refuseWithout returns a Refusal that this adapter avoids.
func refuseWithout(adapter string, kind refusalKind, sentence string) error {
	return &Refusal{Sentence: sentence, Adapter: adapter, kind: kind}
}

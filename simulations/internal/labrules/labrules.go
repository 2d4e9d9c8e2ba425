// Package labrules passes the rules that only the exercises check, and the names of some others, from package contract to
// the rest of the lab. If contract exported them, they would be part of the released API.
package labrules

// Renewal is a []contract.Rule. Package contract sets it, so this package cannot import that type.
var Renewal any

// The names of the rules on which a decision of the judge depends.
const (
	NoConnection = "no connection"           // the only rule in which a wrong success meets no other holder
	EndsAtUnlock = "context: ends at unlock" // it asks a lock to end its goroutine
)

// Package labrules passes the rules that only the exercises check from package contract to the rest of the lab. If
// contract exported them, they would be part of the released API.
package labrules

// Renewal is a []contract.Rule. Package contract sets it, so this package cannot import that type.
var Renewal any

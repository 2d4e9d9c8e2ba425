package sync

import std "sync"

// These types need no replacement: a bubble can wait for them, or goroutines wait only briefly.
type (
	Cond      = std.Cond
	Locker    = std.Locker
	Map       = std.Map
	Pool      = std.Pool
	WaitGroup = std.WaitGroup
)

// NewCond is sync.NewCond.
func NewCond(l Locker) *Cond { return std.NewCond(l) }

// Package cputime measures the CPU time that this process has consumed. Other than real time, it does not pass
// while other programs use the processor, so a limit means the same on a busy machine.
//
// This package is the lab's own machinery; simulations/README.md names the packages to import.
package cputime

import "time"

var start = time.Now()

// Used returns the CPU time of all threads since the process started. On systems that do not tell, it is the real
// time.
func Used() time.Duration { return used() }

func sinceStart() time.Duration { return time.Since(start) }

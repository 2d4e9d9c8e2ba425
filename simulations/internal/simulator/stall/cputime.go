package stall

import "time"

var start = time.Now()

// CPUTime returns the CPU time of all threads since the process started. On systems that do not tell, it is the real
// time. Unlike real time, it does not pass while other programs run, so a limit means the same on a busy machine.
func CPUTime() time.Duration { return used() }

func sinceStart() time.Duration { return time.Since(start) }

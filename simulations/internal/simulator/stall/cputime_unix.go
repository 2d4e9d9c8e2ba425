//go:build unix

package stall

import (
	"syscall"
	"time"
)

func used() time.Duration {
	var usage syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &usage) != nil {
		return sinceStart()
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

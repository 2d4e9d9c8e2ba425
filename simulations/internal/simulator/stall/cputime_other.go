//go:build !unix && !windows

package stall

import "time"

func used() time.Duration { return sinceStart() }

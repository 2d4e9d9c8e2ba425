//go:build !unix

package maven

import "os"

// lock does nothing on this system, so builds of one project must not overlap.
func lock(*os.File) error { return nil }

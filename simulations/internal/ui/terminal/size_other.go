//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd || windows)

package terminal

import "os"

func size(*os.File) (columns, rows int) { return 0, 0 }

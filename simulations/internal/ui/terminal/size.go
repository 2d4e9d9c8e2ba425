package terminal

import "os"

// Size returns the columns and rows of a terminal; 80 and 24 if it does not tell them.
func Size(file *os.File) (columns, rows int) {
	columns, rows = size(file)
	if columns <= 0 || rows <= 0 {
		return 80, 24
	}
	return columns, rows
}

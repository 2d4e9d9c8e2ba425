package stacktrace

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A prefix that names a package which has moved would silently match no frame.
func TestPrefixesNameExistingFolders(t *testing.T) {
	for _, prefix := range slices.Concat(lockFolders, libraries, plumbing, []string{guardPackage}) {
		folder, inLab := strings.CutPrefix(prefix, labFolder)
		if inLab && prefix != JudgedModule+"/" { // the judge generates that one
			require.DirExists(t, "../../.."+strings.TrimSuffix(folder, "."))
		}
	}
}

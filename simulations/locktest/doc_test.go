package locktest

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/faults"
)

func TestPackageCommentHasTheLetterOfEveryFault(t *testing.T) {
	comment, err := os.ReadFile("doc.go")
	require.NoError(t, err)
	for _, f := range faults.InApplications {
		require.Contains(t, string(comment), "\tA"+f.Letter+"  "+f.Kind.Option+" ")
	}
}

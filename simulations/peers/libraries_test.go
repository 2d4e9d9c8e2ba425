package peers

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVersionsAreThoseOfTheModule(t *testing.T) {
	require.Len(t, Versions(), 4)
	for _, version := range Versions() {
		require.Contains(t, goMod, "\tgithub.com/"+version+"\n")
	}
}

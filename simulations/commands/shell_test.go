package commands

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFold(t *testing.T) {
	require.Equal(t, "Again: make replay STAGE=2", Fold(26, "Again: ", "make replay STAGE=2"))
	require.Equal(t, "Again: make replay STAGE=2 \\\n    SCHEDULE=AB", Fold(30, "Again: ", "make replay STAGE=2 SCHEDULE=AB"))
	require.Equal(t, "make judge \\\n    LOCK='a B=c'", Fold(13, "", "make judge LOCK='a B=c'"), "a quoted value stays whole")
}

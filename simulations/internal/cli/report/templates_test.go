package report_test

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/ui/picture"
)

// Pictures and pages share templates. Each can be written after the other.
func TestPageAfterPicture(t *testing.T) {
	for range 2 {
		_, err := picture.File(picture.Of(nil, false), picture.Page{}, picture.Light)
		require.NoError(t, err)
		require.NoError(t, report.Page{}.Write(io.Discard))
	}
}

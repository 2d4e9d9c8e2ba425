package trace_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
)

func TestWhatCountsAsAToken(t *testing.T) {
	for _, test := range []struct {
		value              string
		argument, inScript bool
	}{
		{"MIZC2JRVTLAH7XQAWNBZ4PDKQE", true, true}, // crypto/rand.Text
		{"MIZCXJRVTLAHTXQAWNBZFPDKQE", true, true}, // it may have no digit
		{"0f8fad5b-d9cb-469f-a165-70867728950e", true, true},
		{"1700000000000000000", true, false}, // a token, or a time
		{"3f09c1e5b7d2a48", true, true},      // 63 bits in hex, base 36 and base 64
		{"1y2p0ij32e8e7", true, true},
		{"fK9xpQz3LkA", true, true},
		{"f/9x+Qz3LkA=", true, false}, // a token, or a setting like the next two
		{"timeout=500ms", true, false},
		{"redis-node-1", true, false},
		{"fKwxpQzrLkA", true, false}, // a token, or a word
		{"946684800000-0", true, false},
		{"10000000000", false, false},
		{"a3f09c1e", true, false},
		{"A's token", true, false},
		{"10000", false, false},
		{"1700000000000", false, false},
		{"exclusive", false, false},
		{"locked", false, false},
	} {
		require.Equal(t, test.argument, trace.MayBeToken(test.value), test.value)
		require.Equal(t, test.inScript, len(trace.TokensIn("lock "+test.value, "return 1")) == 1, test.value)
	}
	const word = "MIZC2JRVTLAH7XQAWNBZ4PDKQE"
	require.Equal(t, []string{word + "2", word}, trace.TokensIn(word+" "+word+"2:"+word, "return 1"))
	require.Empty(t, trace.TokensIn(word, "return '"+word+"'"))
}

package workshop

import (
	"testing"

	"redislocklab/simulations/internal/support/testlevel"
)

// The contract's tests cover unlucky tokens. These show that the races and the explorations accept short tokens too.
func TestShortRandomTokens(t *testing.T) {
	testlevel.Long(t)
	const random = "uint64(mathrand.Int64())"
	var all []answer
	for name, token := range map[string]struct{ expression, imports string }{
		"hex":     {"strconv.FormatUint(" + random + ", 16)", `"strconv"`},
		"decimal": {"strconv.FormatUint(" + random + ", 10)", `"strconv"`},
		"base 36": {"strconv.FormatUint(" + random + ", 36)", `"strconv"`},
		"base 64": {
			"base64.RawURLEncoding.EncodeToString(new(big.Int).SetUint64(" + random + ").Bytes())",
			`"encoding/base64"; "math/big"`,
		},
	} {
		for _, exercise := range []int{2, 3, 7} {
			all = append(all, answer{exercise: exercise, solved: true, name: name, edits: []edit{
				{"rand.Text()", token.expression}, {`"crypto/rand"`, `mathrand "math/rand/v2"; ` + token.imports},
			}})
		}
	}
	checkAnswers(t, all)
}

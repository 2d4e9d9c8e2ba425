package workshop

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/simulator/verdict"
)

func TestNotEqualIsAMistakeOnlyInLua(t *testing.T) {
	for _, c := range []struct {
		name, text string
		mistake    bool
	}{
		{"unlock.lua", "if a != b then return 0 end", true},
		{"lock.go", "var s = `local a = redis.call('GET', KEYS[1])\nif a != b then return 0 end`", true},
		{"lock.go", `var s = "if a != ARGV[1] then " + rest`, true},
		{"unlock.lua", "if a ~= b then return 0 end -- not !=", false},
		{"lock.go", `if run("return KEYS[1]") != nil { println("a != b") } // "KEYS[1] != a"`, false},
	} {
		advice := commonMistake(findings.Files{c.name: []byte(c.text)}, findings.Finding{Verdict: verdict.Broken})
		require.Equal(t, c.mistake, strings.Contains(advice, "~="), c.text)
	}
}

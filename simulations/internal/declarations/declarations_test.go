package declarations

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryFormOfADirectiveReachesItsScript(t *testing.T) {
	for directive, embeds := range map[string]bool{
		"//go:embed lock.lua":               true,
		"//go:embed\ta.lua  lock.lua":       true,
		"//go:embed *.lua":                  true,
		"//go:embed all:*":                  true,
		`//go:embed "a b.lua" "lock.lua"`:   true,
		"//go:embed `lock.lua`":             true,
		"//go:embed unlock.lua":             false,
		"//go:embed lock.lua.txt":           false,
		"//go:embed scripts/lock.lua":       false,
		`//go:embed "my lock.lua"`:          false,
		"// Write //go:embed lock.lua here": false,
	} {
		code := "package p\n\n" + directive + "\nvar source string\n\nfunc Lock() { run(source) }\nfunc unused() {}\n"
		require.Equal(t, embeds, Matches(EmbedPatterns(code), "lock.lua"), directive)

		all, err := Parse(map[string][]byte{"lock.go": []byte(code), "lock.lua": []byte("return 1")})
		require.NoError(t, err)
		want, names := []string{"Lock", "source"}, []string{}
		if embeds {
			want = append(want, "lock.lua")
		}
		for _, d := range Reached(all, "Lock") {
			names = append(names, d.Name)
		}
		require.Equal(t, want, names, directive)
	}
}

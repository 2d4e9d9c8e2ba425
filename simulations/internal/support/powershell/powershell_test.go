package powershell

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestQuote(t *testing.T) {
	for word, want := range map[string]string{
		`C:\code\my-lock`: `C:\code\my-lock`,
		"../lock":         "../lock",
		"":                "''",
		"my lock":         "'my lock'",
		"Ann's":           "'Ann''s'",
		"Ann’s ‘lock’":    "'Ann’’s ‘‘lock’’'",
		"$HOME;`n":        "'$HOME;`n'",
		"a,b":             "'a,b'",
	} {
		require.Equal(t, want, Quote(word))
	}
}

func TestProgram(t *testing.T) {
	require.Equal(t, "./lab.exe", Program("./lab.exe"))
	require.Equal(t, `& 'C:\Ann''s\lab.exe'`, Program(`C:\Ann's\lab.exe`))
}

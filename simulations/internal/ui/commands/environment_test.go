package commands

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The flags have the forms that GNU make 3.81 and 4.x write.
func TestOnlyTheAddressIsRemovedFromTheFlags(t *testing.T) {
	for flags, want := range map[string]string{
		`REDIS_URL=secret`:                                     ``,
		`REDIS_URL=secret PORT=1`:                              ` PORT=1`,
		` --no-print-directory -s -- redis_url=secret`:         ` --no-print-directory -s -- `,
		`s -j2 --jobserver-auth=3,4 -- Redis-URL:=secret A=1`:  `s -j2 --jobserver-auth=3,4 --  A=1`,
		` -- REDIS_URLS=my\ secret\\ A=1`:                      ` --  A=1`,
		" -- redisurl=a\\\tsecret\nsecret A=1":                 ` --  A=1`,
		` -- REDIS_HOST=secret REDIS_PORT=1`:                   ` --  `,
		` -- A=b\ REDIS_URL=c MY_REDIS_URL=d REDIS_URL_FILE=e`: ` -- A=b\ REDIS_URL=c MY_REDIS_URL=d REDIS_URL_FILE=e`,
		`${-*-command-variables-*-}`:                           `${-*-command-variables-*-}`,
	} {
		names := []string{"MAKEFLAGS", "MFLAGS", "GNUMAKEFLAGS", "MAKEOVERRIDES", "-*-command-variables-*-"}
		for _, name := range names {
			t.Setenv(name, flags)
		}
		RemoveAddressCopies()
		for _, name := range names {
			require.Equal(t, want, os.Getenv(name), "%s=%s", name, flags)
		}
	}
}

func TestOnlyOneSpellingKeepsTheAddress(t *testing.T) {
	for _, name := range []string{"REDIS_URL", "redis_url", "redis-url", "Redis_HYPHEN_URL", "REDISURL", "REDIS_URLS"} {
		t.Setenv(name, "open-sesame")
	}
	RemoveAddressCopies()
	require.Equal(t, "open-sesame", os.Getenv("REDIS_URL"))
	require.Equal(t, 1, strings.Count(strings.Join(os.Environ(), "\n"), "open-sesame"))
}

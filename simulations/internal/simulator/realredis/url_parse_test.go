package realredis

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests call only parseURL, so that they cannot connect to any server.

func TestURLWithoutAHostIsRejected(t *testing.T) {
	for _, scheme := range []string{"redis:", "rediss:", "REDIS:"} {
		for _, rest := range []string{
			"", "/", "/0", "//", "///0", "//:", "//:6379", "//:6379/0", "//?db=1", "//@", "//user:s3cret@", "//:s3cret@:6379/0",
			"cache.invalid", "cache.invalid:6379", "6379",
		} {
			options, err := parseURL(scheme + rest)
			require.ErrorIs(t, err, errNoHost, scheme+rest)
			require.Nil(t, options)
		}
	}
	for _, text := range []string{"unix://", "redis://[]:6379", "redis:/cache.invalid"} {
		_, err := parseURL(text)
		require.Error(t, err, text)
	}
}

func TestURLNamesItsServer(t *testing.T) {
	for text, address := range map[string]string{
		"redis://cache.invalid":                 "cache.invalid:6379",
		"rediss://:s3cret@cache.invalid:7000/2": "cache.invalid:7000",
		"redis://[2001:db8::1]:7000":            "[2001:db8::1]:7000",
		"unix:///no/such/socket":                "/no/such/socket",
	} {
		options, err := parseURL(text)
		require.NoError(t, err, text)
		require.Equal(t, address, options.Addr)
	}
}
